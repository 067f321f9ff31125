import { randomUUID } from "node:crypto";
import { isAtLeast } from "#core/kernel/consul/consul-version.ts";
import type { TempConsulPorts } from "./ports.ts";

type ConfigInput = {
  readonly version: string;
  readonly datacenter: string;
  readonly folder: string;
  readonly ports: TempConsulPorts;
  /** The management token of this Consul alone. Without ACLs, any user of the host could read the restored data. */
  readonly token: string;
};

/**
 * The configuration of an isolated server: loopback only, no other servers, no WAN. Connect and peering are disabled.
 * Otherwise, the server would contact a restored CA provider (such as Vault) or peer in the name of the original
 * cluster.
 */
export function toTempConsulConfig(input: ConfigInput): Record<string, unknown> {
  const { version, datacenter, folder, ports } = input;
  return {
    // Both must differ from all nodes in the archive, because Consul rejects a second node with the same name or ID.
    node_name: `snapkeep-drill-${randomUUID()}`,
    node_id: randomUUID(),
    datacenter,
    data_dir: `${folder}/data`,
    server: true,
    bootstrap_expect: 1,
    bind_addr: "127.0.0.1",
    client_addr: "127.0.0.1",
    ports: toPorts(version, ports),
    performance: { raft_multiplier: 1 },
    retry_join: [],
    retry_join_wan: [],
    connect: { enabled: false },
    ...(isAtLeast(version, 1, 13) ? { peering: { enabled: false } } : {}),
    // The drill has its own timeout. Consul's would interrupt a large archive after 15 minutes.
    ...(isAtLeast(version, 1, 22, 5) ? { http_config: { read_timeout: "24h", write_timeout: "24h" } } : {}),
    disable_update_check: true,
    disable_remote_exec: true,
    enable_script_checks: false,
    leave_on_terminate: false,
    acl: toAcl(version, input.token),
  };
}

function toPorts(version: string, ports: TempConsulPorts): Record<string, number> {
  return {
    http: ports.http,
    server: ports.server,
    serf_lan: ports.serfLan,
    https: -1,
    serf_wan: -1,
    grpc: -1,
    dns: -1,
    // Since 1.14, a server opens this port by default. Older versions don't know the setting.
    ...(isAtLeast(version, 1, 14) ? { grpc_tls: -1 } : {}),
  };
}

/** The leader creates this token again after a restore, because it isn't in the archive. */
function toAcl(version: string, token: string): Record<string, unknown> {
  const managementWord = isAtLeast(version, 1, 11) ? "initial_management" : "master";
  return { enabled: true, default_policy: "deny", tokens: { [managementWord]: token, agent: token } };
}
