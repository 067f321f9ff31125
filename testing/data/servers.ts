import type { Servers } from "#core/kernel/consul-servers.ts";

/** Reads servers that are written as `ID@ADDRESS ID@ADDRESS`. */
export const toServers = (text: string): Servers =>
  [...text.matchAll(/(\w*)@(\w*)/g)].map(([, id = "", address = ""]) => ({ id, address }));
