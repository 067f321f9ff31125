/**
 * Every column with a value of `SecretBox.encrypt`, and the context of a row's value. A rotation of the instance key
 * encrypts exactly these again. Never change a context: stored values would no longer open.
 */
export const encryptedColumns = {
  Cluster: {
    sealedToken: (id: string) => `cluster:${id}:token`,
    sealedHttpAuth: (id: string) => `cluster:${id}:httpAuth`,
    sealedClientKey: (id: string) => `cluster:${id}:clientKey`,
  },
  Restore: { sealedAuthMethods: (id: string) => `restore:${id}:authMethods` },
  Channel: { sealedConfig: (id: string) => `channel:${id}` },
  Approval: { sealedInput: (id: string) => `approval:${id}:input` },
  Destination: {
    sealedConfig: (id: string) => `destination:${id}`,
    sealedKeys: (id: string) => `destination:${id}:keys`,
  },
} as const;
