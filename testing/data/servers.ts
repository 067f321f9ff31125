import type { RaftServers } from "#core/kernel/consul/consul-servers.ts";

/** Reads servers that are written as `ID@ADDRESS ID@ADDRESS`. */
export const toServers = (text: string): RaftServers =>
  [...text.matchAll(/(\w*)@(\w*)/g)].map(([, id = "", address = ""]) => ({ id, address }));
