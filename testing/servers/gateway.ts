import { createServer, request as httpRequest, type IncomingMessage, type ServerResponse } from "node:http";
import { type AddressInfo, connect, type Socket } from "node:net";
import { buffer } from "node:stream/consumers";

export interface GatewayOptions {
  /** `http://127.0.0.1:<port>` of the server behind it, whatever host a client requests. */
  target: string;
  /** Only paths below this prefix are forwarded, without it. */
  prefix?: string;
  /** The required `user:password`: in Authorization for a gateway, in Proxy-Authorization for a forward proxy. */
  auth?: string;
  /** Requests for these paths lose their query. */
  dropsQueryOf?: RegExp;
  /** Redirects every request there, with this status. */
  redirect?: { status: number; to: string; dropsQuery?: boolean };
  /** Repeats its first response to a GET of the same URL, whatever the headers say. */
  caches?: boolean;
}
export interface SeenByGateway {
  method: string;
  /** As in the request: a path, a whole URL, or `host:port` of a tunnel. */
  url: string;
  headers: IncomingMessage["headers"];
}
type WholeAnswer = { answer: IncomingMessage; body: Buffer };
export type Gateway = Awaited<ReturnType<typeof startGateway>>;

/** A typical server in front of Consul: a reverse proxy that also works as a forward proxy. */
export async function startGateway(options: GatewayOptions) {
  const requests: SeenByGateway[] = [];
  const sockets = new Set<Socket>();
  const cache = new Map<string, Promise<WholeAnswer>>();
  const see = ({ method = "", url = "", headers }: IncomingMessage) =>
    requests.push({ method, url, headers });
  const isWelcome = (given: string | undefined) =>
    options.auth === undefined || given === `Basic ${Buffer.from(options.auth).toString("base64")}`;

  const server = createServer((request, response) => {
    see(request);
    const isForward = /^https?:/.test(request.url ?? "");
    const { headers } = request;
    if (!isWelcome(isForward ? headers["proxy-authorization"] : headers.authorization))
      return end(response, isForward ? 407 : 401);
    const url = new URL(request.url ?? "", options.target);
    if (options.dropsQueryOf?.test(url.pathname)) url.search = "";
    const path = `${url.pathname}${url.search}`;
    const { redirect, prefix = "" } = options;
    if (redirect !== undefined)
      return end(response, redirect.status, {
        Location: `${redirect.to}${redirect.dropsQuery ? url.pathname : path}`,
      });
    if (!path.startsWith(`${prefix}/`)) return end(response, 404);
    const to = new URL(path.slice(prefix.length), options.target);
    if (!options.caches || request.method !== "GET") return passOn(request, response, to);
    const cached = cache.get(path) ?? readWhole(request, to);
    cache.set(path, cached);
    cached.then(
      ({ answer, body }) => response.writeHead(answer.statusCode ?? 502, answer.headers).end(body),
      () => response.destroy(),
    );
  });
  server.on("connect", (request: IncomingMessage, client: Socket) => {
    see(request);
    if (!isWelcome(request.headers["proxy-authorization"]))
      return client.end("HTTP/1.1 407 Proxy Authentication Required\r\n\r\n");
    const { hostname, port } = new URL(options.target);
    const upstream = connect(Number(port), hostname, () => {
      client.write("HTTP/1.1 200 Connection established\r\n\r\n");
      upstream.pipe(client).pipe(upstream);
    });
    sockets.add(upstream).add(client);
    for (const socket of [upstream, client]) socket.on("error", () => client.destroy());
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return {
    address: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    requests,
    stop: async () => {
      for (const socket of sockets) socket.destroy();
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

function end(response: ServerResponse, status: number, headers: Record<string, string> = {}): void {
  response.writeHead(status, headers);
  response.end();
}

function passOn(request: IncomingMessage, response: ServerResponse, to: URL): void {
  const upstream = httpRequest(to, { method: request.method, headers: request.headers }, (answer) => {
    response.writeHead(answer.statusCode ?? 502, answer.headers);
    answer.pipe(response);
  });
  upstream.on("error", () => response.destroy());
  request.pipe(upstream);
}

async function readWhole({ headers }: IncomingMessage, to: URL): Promise<WholeAnswer> {
  const answer = await new Promise<IncomingMessage>((resolve, reject) =>
    httpRequest(to, { headers }, resolve).on("error", reject).end(),
  );
  return { answer, body: await buffer(answer) };
}
