name: Cache Yarn's downloads
description: Keeps Yarn's global cache. setup-node cannot, because the scripts fetch Yarn only later.

runs:
  using: composite
  steps:
    - uses: actions/cache@v5
      with:
        path: ~/.yarn/berry/cache
        key: yarn-${{ runner.os }}-${{ hashFiles('yarn.lock') }}
        restore-keys: yarn-${{ runner.os }}-
