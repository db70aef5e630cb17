#!/bin/sh
# Builds hashicorp-raft-VERSION.wasm in this folder: sh build.sh [VERSION [VARIANT]]. The default version is v1.7.3. It
# needs Go. Variants: atomic (the term and the candidate of a vote are written together), patched (the same, with the
# corrections in patched.edits, which are for v1.7.3), heartbeats (they do not wait for the main goroutine).
set -e
cd "$(dirname "$0")"
version=${1:-v1.7.3}
variant=${2:-}
case $variant in
  '') flags='' ;;
  atomic | patched) flags='-X main.atomicVotes=yes' ;;
  heartbeats) flags='-X main.fastHeartbeats=yes' ;;
  *)
    echo "build.sh: there is no variant $variant. Use atomic, patched or heartbeats, or nothing." >&2
    exit 2
    ;;
esac
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cp go.mod go.sum "$folder"
go mod edit -replace "whitewater=$PWD/../../../sdk/go" "$folder/go.mod"
export GOFLAGS="-mod=mod -modfile=$folder/go.mod"
go get "github.com/hashicorp/raft@$version"
# Up to v1.7.1, the library needs a version of go-metrics that lacks a constant for this target.
metrics=$(go list -m -f '{{.Dir}}' github.com/armon/go-metrics)
cp -R "$metrics" "$folder/metrics"
chmod -R u+w "$folder/metrics"
printf 'package metrics\n\nimport "syscall"\n\nconst DefaultSignal = syscall.SIGTERM\n' \
  > "$folder/metrics/const_unix.go"
go mod edit -replace "github.com/armon/go-metrics=$folder/metrics" "$folder/go.mod"
if [ "$variant" = patched ]; then
  cp -R "$(go list -m -f '{{.Dir}}' github.com/hashicorp/raft)" "$folder/raft"
  chmod -R u+w "$folder/raft"
  go run whitewater/cmd/apply-edits patched.edits "$folder/raft"
  go mod edit -replace "github.com/hashicorp/raft=$folder/raft" "$folder/go.mod"
fi
GOOS=js GOARCH=wasm go build -trimpath -tags hashicorpmetrics -ldflags "$flags" \
  -o "hashicorp-raft-$version${variant:+-$variant}.wasm" .
