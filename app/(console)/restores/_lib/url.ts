import { textParam } from "#app/_client/url-params.ts";

/** `servers=new`: the form asks how to reach the servers before it starts a preflight. */
export const newRestoreParams = { snapshot: textParam, preflight: textParam, servers: textParam };
