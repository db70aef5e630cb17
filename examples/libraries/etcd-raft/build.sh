#!/bin/sh
# Builds libetcdraft.so in this folder, or with an argument libetcdraft-ARGUMENT.so: sh build.sh [3.6.0 | patched]
# It needs Go and a C compiler.
set -e
cd "$(dirname "$0")"
case ${1:-} in
  '') go build -buildmode=c-shared -o libetcdraft.so . ;;
  3.6.0) cd v3.6 && go build -buildmode=c-shared -o ../libetcdraft-3.6.0.so . ;;
  patched)
    go mod download go.etcd.io/raft/v3
    folder=$(mktemp -d)
    trap 'rm -rf "$folder"' EXIT
    cp -R "$(go list -m -f '{{.Dir}}' go.etcd.io/raft/v3)" "$folder/raft"
    chmod -R u+w "$folder/raft"
    go run whitewater/cmd/apply-edits patched.edits "$folder/raft"
    cp go.mod "$folder/go.mod"
    cp go.sum "$folder/go.sum"
    go mod edit -replace "go.etcd.io/raft/v3=$folder/raft" "$folder/go.mod"
    go build -modfile "$folder/go.mod" -buildmode=c-shared -o libetcdraft-patched.so .
    ;;
  *)
    echo "build.sh: there is no adapter for $1. Use 3.6.0 or patched, or nothing for the current release." >&2
    exit 2
    ;;
esac
