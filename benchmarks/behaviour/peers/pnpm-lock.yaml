lockfileVersion: '9.0'

settings:
  autoInstallPeers: true
  excludeLinksFromLockfile: false

importers:

  .:
    dependencies:
      '@keyv/redis':
        specifier: 6.3.0
        version: 6.3.0(keyv@6.3.0)
      keyv:
        specifier: 6.3.0
        version: 6.3.0

packages:

  '@keyv/redis@6.3.0':
    resolution: {integrity: sha512-kM0e6GygGImu0ts5+jQslyWHE+xd2q79CzupIw6+RGeIJd5bZIzmudZdckgv9reLgw+LeTwTa+NFI03Bd/BzyA==}
    engines: {node: '>= 22.19.0'}
    peerDependencies:
      keyv: ^6.3.0

  '@redis/client@6.4.0':
    resolution: {integrity: sha512-XEFSX0W1BUVFwtWC41vk5P/U5CqvacBWypFbmYHdF1gJeIYWWmEzsM2R5mPb+65SdODFQk7xuuMPFP6s1t9nhw==}
    engines: {node: '>= 20.0.0'}
    peerDependencies:
      '@node-rs/xxhash': ^1.1.0
      '@opentelemetry/api': '>=1 <2'
    peerDependenciesMeta:
      '@node-rs/xxhash':
        optional: true
      '@opentelemetry/api':
        optional: true

  cluster-key-slot@1.1.2:
    resolution: {integrity: sha512-RMr0FhtfXemyinomL4hrWcYJxmX6deFdCxpJzhDttxgO1+bcCnkk+9drydLVDmAMG7NE6aN/fl4F7ucU/90gAA==}
    engines: {node: '>=0.10.0'}

  hookified@3.3.1:
    resolution: {integrity: sha512-ORUEDMQ9CkwDKKg4hAwMiCQ4famgD9kSsVzpfsDlyviBRWJ1As3M9yaJvpIH702Ru7MJGFnOLeabeHKxwqE/5A==}
    engines: {node: '>=22.18.0'}

  keyv@6.3.0:
    resolution: {integrity: sha512-V251M5o3iwqnyf+9idQcOfiqmWFTmabAG6OBt4VuumveU7H8aI7x0TsITDi75HzWZyY79aSZtOiSDEwXSYeP0g==}
    engines: {node: '>= 22.19.0'}

snapshots:

  '@keyv/redis@6.3.0(keyv@6.3.0)':
    dependencies:
      '@redis/client': 6.4.0
      cluster-key-slot: 1.1.2
      hookified: 3.3.1
      keyv: 6.3.0
    transitivePeerDependencies:
      - '@node-rs/xxhash'
      - '@opentelemetry/api'

  '@redis/client@6.4.0': {}

  cluster-key-slot@1.1.2: {}

  hookified@3.3.1: {}

  keyv@6.3.0:
    dependencies:
      hookified: 3.3.1
