// Without zod, because the browser imports this file.

/** Why nodes that wait for their agents still have old addresses. */
export const unsyncedText =
  "Consul returns an old address for each of them until its agent runs and has a valid token, and for up to two minutes afterwards. It removes a node whose agent doesn't join within a minute.";
