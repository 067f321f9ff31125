import path from "node:path";
import { type Env, readEnv } from "#core/kernel/env.ts";
import { readProcessUserName } from "#core/kernel/files/owner.ts";
import { isBareToken, readSecretFile } from "#core/kernel/files/secret-file.ts";
import { prepareGlobalFetch } from "#core/kernel/network/global-fetch.ts";
import { describeNetworkFault, explainConnectionFault } from "#core/kernel/network/network-faults.ts";
import { formatProxyHint, readNonConsulProxies } from "#core/kernel/network/proxies.ts";
import { readEnvAndHideProxyVariables } from "#core/kernel/network/proxy-variables.ts";
import { appendUserToToken, readCommandAccess } from "#core/kernel/settings/command-access.ts";
import { stripQuotes } from "#core/kernel/text/pasted-text.ts";
import { folderTokenPrefix } from "#core/platform/tokens/names.ts";
import { RequestFailed, UsageError } from "../exit.ts";
import { escapeForTerminal } from "../terminal/escape.ts";

const answerMs = 60_000;
/** Some load balancers end a request after 30 seconds. */
const waitSeconds = 20;
/** A limit that lasts longer is one for the hour. */
const busySecondsMax = 60;

/** Calls the JSON API, with POST if there is a body. @throws RequestFailed */
export type ServerApi = (<Answer>(path: string, body?: object) => Promise<Answer>) & {
  /** Whether it calls the server on this host, without an API token. */
  isLocal: () => boolean;
  /** Such a token can only call the endpoints below /folders. */
  hasFolderToken: () => boolean;
};

export type ServerFlags = { address?: string; "token-file"?: string };
type Server = { address: string; token: string; isLocal: boolean };

/** @throws UsageError or AppError for wrong flags or variables */
export function connectToServer(flags: ServerFlags): ServerApi {
  const getServer = createServerResolver(flags);
  return Object.assign(
    async <Answer>(path: string, body?: object) => requestJson<Answer>(getServer(), path, body),
    {
      isLocal: () => getServer().isLocal,
      hasFolderToken: () => getServer().token.startsWith(folderTokenPrefix),
    },
  );
}

/** Downloads a file, for as long as it takes. `fetch` gives up after five minutes without data. @throws RequestFailed */
export async function* downloadFromServer(flags: ServerFlags, path: string): AsyncGenerator<Uint8Array> {
  const server = createServerResolver(flags)();
  if (server.isLocal)
    throw new UsageError(
      "A download needs --address and an API token. On this host, you can copy the file from the archive folder.",
    );
  const response = await send(server, path, {});
  if (!response.ok || response.body === null)
    throw createRequestError(server, response, await response.json().catch(() => null));
  try {
    yield* response.body;
  } catch (error) {
    throw new RequestFailed(
      `The download was interrupted: ${escapeForTerminal(describeNetworkFault(error))}. Try again.`,
      true,
    );
  }
}

/** A pipeline has Consul's variables for its deploy. Whatever they contain, they don't concern a call to Snapkeep. */
const readClientEnv = (): Env =>
  readEnv(
    Object.fromEntries(
      Object.entries(readEnvAndHideProxyVariables()).filter(([name]) => !name.startsWith("CONSUL_")),
    ),
  );

function createServerResolver(flags: ServerFlags): () => Server {
  const env = readClientEnv();
  const address = flags.address ?? env.SNAPKEEP_ADDR;
  const file = flags["token-file"];
  const token =
    file === undefined ? env.SNAPKEEP_TOKEN : readSecretFile("--token-file", file, { isToken: true });
  if (address === undefined && token === undefined)
    // Read for each request, because a restart changes the token.
    return () => requireLocalServer(env.SNAPKEEP_DATA);
  if (address === undefined)
    throw new UsageError("A token needs an address. Use --address or SNAPKEEP_ADDR.");
  if (token === undefined)
    throw new UsageError("An address needs an API token. Use --token-file or SNAPKEEP_TOKEN.");
  if (!isBareToken(token)) throw new UsageError("SNAPKEEP_TOKEN must contain only a token.");
  const server = { address: parseAddress(address), token, isLocal: false };
  return () => server;
}

/** An address without a scheme gets https, so that the token is encrypted. Only loopback gets http. */
function parseAddress(enteredAddress: string): string {
  const text = stripQuotes(enteredAddress);
  const scheme = /^(?:localhost|127\.0\.0\.1|\[::1\])(?:[:/]|$)/i.test(text) ? "http" : "https";
  const full = text.includes("://") ? text : `${scheme}://${text}`;
  const url = URL.parse(full);
  if (url === null || !/^https?:$/.test(url.protocol))
    throw new UsageError("Invalid address. Use a URL like https://snapkeep.example.com.");
  return url.origin;
}

const noServerAdvice = "Start it, or use --address and an API token.";

function requireLocalServer(dataFolder: string): Server {
  const access = readCommandAccess(dataFolder);
  if (access === null)
    throw new RequestFailed(
      `No Snapkeep server is running with ${escapeForTerminal(path.resolve(dataFolder))}. ${noServerAdvice}`,
      true,
    );
  return {
    address: access.address,
    token: appendUserToToken(access.token, readProcessUserName()),
    isLocal: true,
  };
}

async function requestJson<Answer>(server: Server, path: string, body?: object): Promise<Answer> {
  const response = await send(server, path, {
    method: body === undefined ? "GET" : "POST",
    body: body === undefined ? null : JSON.stringify(body),
    // Only a read waits, so that a job's ID is known from its start.
    headers: body === undefined ? { prefer: `wait=${waitSeconds}` } : {},
    signal: AbortSignal.timeout(answerMs),
  });
  const json: unknown = await response.json().catch(() => null);
  if (response.ok && typeof json === "object" && json !== null) return json as Answer;
  throw createRequestError(server, response, json);
}

async function send(
  { address, token, isLocal }: Server,
  path: string,
  init: RequestInit & { headers?: Record<string, string> },
): Promise<Response> {
  const env = readClientEnv();
  const proxies = readNonConsulProxies(env);
  if (!isLocal) await prepareGlobalFetch(env, address);
  return fetch(`${address}/api/v1${path}`, {
    ...init,
    headers: { authorization: `Bearer ${token}`, "content-type": "application/json", ...init.headers },
    redirect: "manual",
  }).catch((error: unknown) => {
    const reason = escapeForTerminal(
      explainConnectionFault(error, "SSL_CERT_FILE") ?? describeNetworkFault(error),
    );
    throw new RequestFailed(
      `Can't reach Snapkeep at ${address}: ${reason}.${isLocal ? ` ${noServerAdvice}` : formatProxyHint(proxies, address, error)}`,
      true,
    );
  });
}

function createRequestError(
  { address, isLocal }: Server,
  { ok, status, headers }: Response,
  json: unknown,
): RequestFailed {
  if (isLocal && status === 401)
    return new RequestFailed(
      `The active server at ${address} has another data folder. Use --address and an API token.`,
      true,
    );
  const { title, detail, retryable } = (json ?? {}) as Record<string, unknown>;
  const problemText = [...new Set([title, detail])].filter((text) => typeof text === "string").join(" ");
  const notSnapkeepText = `${address} responded with ${status}, but doesn't look like Snapkeep. Check the address and the proxy.`;
  return new RequestFailed(
    problemText === "" ? notSnapkeepText : escapeForTerminal(problemText),
    ok || status === 429 || status >= 500,
    status === 409
      ? retryable === true
      : status === 429 && Number(headers.get("retry-after")) <= busySecondsMax,
  );
}
