import { readParams, type UrlParams } from "#app/_client/url/url-params.ts";
import { readRequestUrl } from "./request.ts";

/** The search parameters that Next.js passes to a page. */
export type PageSearchProps = { searchParams: Promise<Record<string, string | string[] | undefined>> };

/** Reads the address in the same way as the page does in the browser. */
export async function readSearchParams<State extends object>(
  params: UrlParams<State>,
  { searchParams }: PageSearchProps,
): Promise<State> {
  const entries = Object.entries(await searchParams);
  const pairs = entries.flatMap(([name, value]) => [value ?? []].flat().map((text) => [name, text]));
  return readParams(params, new URLSearchParams(pairs));
}

/** The same for a server action, which is sent to the address of the page. */
export async function readPageUrl<State extends object>(params: UrlParams<State>): Promise<State> {
  return readParams(params, (await readRequestUrl()).searchParams);
}
