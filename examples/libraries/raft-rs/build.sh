#!/bin/sh
# Builds libraft-rs.so with the current release of raft-rs, or libraft-rs-VERSION.so with another one:
#     sh build.sh [0.5.0 | 0.6.0]
# It needs Rust, and for 0.5.0 also curl.
set -e
cd "$(dirname "$0")"
case ${1:-0.7.0} in
  0.7.0) cargo build --release --locked ;;
  0.6.0) cargo build --release --locked --no-default-features --features release-0-6 ;;
  0.5.0)
    # Cargo refuses the versions of protobuf that this release asks for. So a copy of the release gets another manifest.
    folder=target/0.5.0
    rm -rf "$folder"
    mkdir -p "$folder"
    curl -sSfL https://static.crates.io/crates/raft/raft-0.5.0.crate | tar -xz -C "$folder"
    sed -i.old 's/^version = "~2.0-2.2"/version = "2"/' "$folder/raft-0.5.0/Cargo.toml"
    cp -R src "$folder/src"
    support=$(cd "$(sed -n 's/^whitewater = .*"\(.*\)".*/\1/p' Cargo.toml)" && pwd)
    sed -e 's/^release-0-6 = .*/release-0-5 = ["dep:raft-0-5"]/' \
      -e "s|^whitewater = .*|whitewater = { path = \"$support\" }|" \
      -e 's/^raft-0-6 = .*/raft-0-5 = { package = "raft", path = "raft-0.5.0", optional = true }/' \
      -e '/^raft-0-5 = /,/^] }/{/^raft-0-5 = /!d;}' \
      Cargo.toml > "$folder/Cargo.toml"
    cp Cargo.lock "$folder/Cargo.lock"
    RUSTFLAGS=-Awarnings cargo build --release --manifest-path "$folder/Cargo.toml" --target-dir target \
      --no-default-features --features release-0-5
    ;;
  *) echo "no adapter for raft $1; there is one for 0.5.0, 0.6.0 and 0.7.0" >&2; exit 2 ;;
esac
cp target/release/libraft_rs.so "libraft-rs${1:+-$1}.so"
