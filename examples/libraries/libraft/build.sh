#!/bin/sh
# Without an argument: builds libraft.so with the installed version of the library.
# With the folder of dqlite's source code: builds libraft-FOLDER.so with the version in it, which is the current one.
# With this folder and the word wasm: builds libraft-FOLDER.wasm, a WebAssembly module. This needs clang, lld and WASI's
# C library.
set -e
here=$(cd "$(dirname "$0")" && pwd)
compile() {
  cc -std=gnu11 -O2 -g -fPIC -shared -Wall -Wextra "-I$here/../../../sdk/c" "$@"
}

if [ $# -gt 0 ]; then
  source=$(cd "$1" && pwd)
  if [ ! -f "$source/src/raft.h" ]; then
    echo "build.sh: $1 has no file src/raft.h." \
      "Give the folder of dqlite's source code, for example from: apt-get source dqlite" >&2
    exit 1
  fi
  cd "$source"
  # Without its own transport and disk, which need more libraries.
  files=$(find src/raft -name '*.c' ! -name 'uv*' ! -name compress.c ! -name fixture.c)
  if [ "${2:-}" = wasm ]; then
    # The library's headers include uv.h, but use nothing of it. Its log would print the number of the thread.
    stub=$(mktemp -d)
    trap 'rm -rf "$stub"' EXIT
    touch "$stub/uv.h"
    clang --target=wasm32-wasi -mexec-model=reactor -std=gnu11 -O2 -w "-I$stub" "-I$here/../../../sdk/c" \
      -D_GNU_SOURCE -DIN_DQLITE -DSYS_gettid=0 '-Dsyscall(number)=0' -D_WASI_EMULATED_GETPID -Isrc -Iinclude \
      -o "$here/libraft-$(basename "$source").wasm" "$here/adapter.c" $files src/lib/sm.c src/tracing.c \
      -lwasi-emulated-getpid
  else
    compile -w -D_GNU_SOURCE -DIN_DQLITE -Isrc -Iinclude -o "$here/libraft-$(basename "$source").so" \
      "$here/adapter.c" $files src/lib/sm.c src/tracing.c -Wl,--no-undefined
  fi
  exit
fi

if ! echo '#include <raft.h>' | cc -E - >/dev/null 2>&1; then
  echo "build.sh: there is no raft.h." \
    "Install the library and its headers, on Debian 12 with: apt-get install libraft-dev" >&2
  exit 1
fi
compile -o "$here/libraft.so" "$here/adapter.c" -lraft
