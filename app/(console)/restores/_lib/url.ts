import { textParam } from "#app/_client/url-params.ts";

/** `servers=new`: the form asks how to reach the servers before it starts a preflight. */
export const newRestoreParams = { snapshot: textParam, preflight: textParam, servers: textParam };

/** Without a snapshot, the address can name the datacenter whose snapshot is still to be chosen. */
export const sourceParams = { ...newRestoreParams, cluster: textParam, datacenter: textParam };
