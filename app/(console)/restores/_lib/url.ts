import { offParam, textParam } from "#app/_client/url/url-params.ts";

/**
 * `cluster` and `datacenter` name the target. Without a snapshot, one of the target's is still to be chosen. With
 * `servers=new`, the form asks how to reach the servers before it starts a preflight. With `copy`, it asks for the target.
 */
export const newRestoreParams = {
  snapshot: textParam,
  cluster: textParam,
  datacenter: textParam,
  preflight: textParam,
  servers: textParam,
  copy: offParam,
};
