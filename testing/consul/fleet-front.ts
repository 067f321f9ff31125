import { once } from "node:events";
import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";

/** What Consul responds for a datacenter that is down. */
const refusals = {
  no_leader: "No cluster leader",
  unreachable: "Remote DC has no server currently reachable",
};

/**
 * Presents one real Consul server as many datacenters, `site-01` and so on, because a federation of that size is too
 * heavy for a test. All of them have the same data.
 * @param target the server's HTTP address
 */
export async function startFleetFront(target: string, count: number) {
  const names = Array.from({ length: count }, (_, at) => `site-${String(at + 1).padStart(2, "0")}`);
  /** `silent` never responds, as behind a link that drops packets. */
  const down = new Map<string, keyof typeof refusals | "silent">();
  const server = createServer((asked, answer) => {
    const url = new URL(asked.url ?? "/", target.includes("://") ? target : `http://${target}`);
    const fault = down.get(url.searchParams.get("dc") ?? "");
    if (url.pathname === "/v1/catalog/datacenters") return void answer.end(JSON.stringify(names));
    if (fault === "silent") return;
    if (fault !== undefined) return void answer.writeHead(500).end(refusals[fault]);
    url.searchParams.delete("dc");
    const onward = request(url, { method: asked.method, headers: asked.headers }, (real) =>
      real.pipe(answer.writeHead(real.statusCode ?? 502, real.headers)),
    );
    asked.pipe(onward.on("error", () => answer.destroy()));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    address: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    names,
    down,
    async stop(): Promise<void> {
      server.close().closeAllConnections();
      await once(server, "close");
    },
  };
}
