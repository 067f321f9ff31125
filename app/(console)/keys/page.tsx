import { redirect } from "next/navigation";
import { legacyUrlParams, resolveLegacyHref } from "#app/_client/url/datacenter-url.ts";
import { type PageSearchProps, readSearchParams } from "#app/_server/read-url.ts";

/** The history of a key is in the timeline of its datacenter. Tickets and chats still link to this address. */
export default async function KeysPage(props: PageSearchProps) {
  redirect(resolveLegacyHref(await readSearchParams(legacyUrlParams, props)));
}
