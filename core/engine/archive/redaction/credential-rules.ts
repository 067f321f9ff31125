// The names that look like credentials. Words are whole words, see `splitIntoLowercaseParts`. Browser-safe.

export type WordRule = {
  /** The rule as shown to users. The fields below decide. */
  readonly glob: string;
  /** Any of these words anywhere in the name. */
  readonly word?: readonly string[];
  /** A word with one of these endings, for joined names: "dbpassword", "authtoken". */
  readonly ending?: readonly string[];
  /** The last word is one of these, and there is another word before it: "stripe_key", not "key". */
  readonly last?: readonly string[];
  /** These words in this order, also with others in between. */
  readonly sequence?: readonly (readonly string[])[];
};

const keyWords = ["key", "keys"];

/** The first match supplies the shown pattern, so specific rules come first. */
export const wordRules: readonly WordRule[] = [
  {
    glob: "*password*",
    word: ["password", "passwords", "pw", "pwd", "passphrase", "passphrases", "passcode"],
    ending: ["password", "passwords", "passphrase", "pwd"],
  },
  { glob: "*passwd*", word: ["passwd"], ending: ["passwd"] },
  { glob: "*_pass", last: ["pass"], ending: ["dbpass", "userpass"] },
  {
    glob: "*secret*",
    word: ["secret", "secrets", "secretkey", "secretid", "secretaccesskey"],
    ending: ["secret", "secrets"],
  },
  { glob: "*token*", word: ["token", "tokens"], ending: ["token", "tokens"] },
  { glob: "*credential*", word: ["credential", "credentials", "cred", "creds"], ending: ["credentials"] },
  {
    glob: "*private*key*",
    word: ["privatekey", "privkey"],
    sequence: [
      ["private", "key"],
      ["priv", "key"],
    ],
  },
  { glob: "*private", last: ["private"] },
  {
    glob: "*api*key*",
    word: ["apikey", "apikeys"],
    sequence: [
      ["api", "key"],
      ["api", "keys"],
    ],
  },
  {
    glob: "*access*key*",
    word: ["accesskey"],
    sequence: [
      ["access", "key"],
      ["access", "keys"],
    ],
  },
  { glob: "*unseal*", word: ["unseal"] },
  { glob: "*bearer*", word: ["bearer"] },
  { glob: "*authorization*", word: ["authorization", "basicauth"], sequence: [["basic", "auth"]] },
  { glob: "*keytab*", word: ["keytab"] },
  { glob: "*connection*string*", word: ["connectionstring", "dsn"], sequence: [["connection", "string"]] },
  { glob: "*_jwt", last: ["jwt"] },
  { glob: "*_salt", last: ["salt", "pepper", "hmac"] },
  {
    glob: "*_key",
    last: keyWords,
    ending: ["secretkey", "masterkey", "signingkey", "encryptionkey", "jwtkey"],
  },
];

/** A name that ends in one of these words describes a credential without containing it: "token_ttl". */
export const harmlessEndings: readonly string[] = [
  "ttl",
  "policy",
  "policies",
  "length",
  "expiry",
  "expires",
  "expiration",
  "lifetime",
  "enabled",
  "disabled",
  "required",
  "count",
  "limit",
  "max",
  "min",
  "type",
  "bits",
  "size",
  "algorithm",
  "timeout",
  "interval",
  "endpoint",
];

/** With one of these words before it, a "key" isn't a secret. "public" also disables the other key rules. */
export const harmlessKeys: readonly string[] = [
  "public",
  "pub",
  "primary",
  "foreign",
  "partition",
  "sort",
  "shard",
  "sharding",
  "routing",
  "cache",
  "lock",
  "lookup",
  "map",
  "row",
  "column",
  "object",
  "index",
  "group",
  "message",
  "translation",
  "registry",
  "idempotency",
  "hot",
  "arrow",
  "authorized",
  "known",
];

/** Endings of files that contain keys. A .pem file can be only a certificate, but it is redacted, too. */
export const secretFileEndings: readonly string[] = [
  "pem",
  "key",
  "p8",
  "p12",
  "pfx",
  "jks",
  "jceks",
  "keystore",
  "kdbx",
  "ppk",
];

/** Whole names, in lower case. */
export const secretFileNames: readonly string[] = [
  ".htpasswd",
  "htpasswd",
  ".pgpass",
  ".netrc",
  ".npmrc",
  ".git-credentials",
  ".dockerconfigjson",
  ".dockercfg",
  "kubeconfig",
  "id_rsa",
  "id_dsa",
  "id_ecdsa",
  "id_ed25519",
];

/** Names such as "database_url" usually have a password in their value. */
export const secretUrlOwners: readonly string[] = [
  "database",
  "db",
  "postgres",
  "postgresql",
  "mysql",
  "mongo",
  "mongodb",
  "redis",
  "amqp",
  "rabbitmq",
  "broker",
];

/** Folders, at any depth, whose contents are redacted. */
export const secretFolders: readonly string[] = [
  "secret",
  "secrets",
  "credential",
  "credentials",
  "creds",
  "password",
  "passwords",
  "tokens",
  "api-keys",
  "api_keys",
  "apikeys",
  "private-keys",
  "private_keys",
  ".ssh",
];

/** In these folders, a key called just "key" is a private key. */
export const keyFolders: readonly string[] = [
  "tls",
  "ssl",
  "cert",
  "certs",
  "certificates",
  "pki",
  "ssh",
  "ca",
];

/** Where Vault's storage backend keeps its own keys, if its folder isn't called vault. */
export const vaultNames: readonly string[] = [
  "keyring",
  "master",
  "shamir-kek",
  "recovery-key",
  "seal-config",
];
