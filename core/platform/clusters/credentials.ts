import type { ConsulConnection } from "#core/engine/consul/index.ts";
import { encryptedColumns } from "#core/kernel/encryption/encrypted-columns.ts";
import { type SecretBox, tryDecryptSecret } from "#core/kernel/encryption/secret-box.ts";
import type { Proxies } from "#core/kernel/network/proxies.ts";
import type { ClusterRow } from "./store.ts";
import { parseClusterTextList } from "./view.ts";

export type Credentials = ReturnType<typeof createCredentials>;
type Secrets = Pick<ConsulConnection, "httpAuth"> & { token?: string | null; clientKeyPem?: string };

const contexts = encryptedColumns.Cluster;

/** Encrypts the credentials of clusters, and decrypts them for a connection. */
export function createCredentials(box: SecretBox, proxies: Proxies) {
  function readConnection(clusterRow: ClusterRow): ConsulConnection {
    const decryptIfSet = (encrypted: string | null, context: (id: string) => string) =>
      encrypted === null ? null : box.decrypt(encrypted, context(clusterRow.id));
    return {
      addresses: parseClusterTextList(clusterRow.addressesJson),
      token: decryptIfSet(clusterRow.sealedToken, contexts.sealedToken),
      httpAuth: decryptIfSet(clusterRow.sealedHttpAuth, contexts.sealedHttpAuth),
      caPem: clusterRow.caPem,
      clientCertPem: clusterRow.clientCertPem,
      clientKeyPem: decryptIfSet(clusterRow.sealedClientKey, contexts.sealedClientKey) ?? "",
      tlsServerName: clusterRow.tlsServerName,
      tlsVerify: clusterRow.tlsVerify,
      proxies,
    };
  }

  function encrypt(id: string, { token, httpAuth, clientKeyPem }: Secrets) {
    const encryptIfSet = (text: string | null | undefined, context: (id: string) => string) =>
      text === undefined || text === null || text === "" ? null : box.encrypt(text, context(id));
    return {
      sealedToken: encryptIfSet(token, contexts.sealedToken),
      sealedHttpAuth: encryptIfSet(httpAuth, contexts.sealedHttpAuth),
      sealedClientKey: encryptIfSet(clientKeyPem, contexts.sealedClientKey),
    };
  }

  /** For comparing. A secret whose key is lost is left encrypted. */
  function decryptSecrets({ id, sealedToken, sealedHttpAuth, sealedClientKey }: ClusterRow) {
    const decryptIfSet = (encrypted: string | null, context: (id: string) => string) =>
      encrypted === null ? null : (tryDecryptSecret(box, encrypted, context(id)) ?? encrypted);
    return {
      token: decryptIfSet(sealedToken, contexts.sealedToken),
      httpAuth: decryptIfSet(sealedHttpAuth, contexts.sealedHttpAuth),
      clientKeyPem: decryptIfSet(sealedClientKey, contexts.sealedClientKey),
    };
  }

  return { readConnection, encrypt, decryptSecrets };
}
