import { redirect } from "next/navigation";
import { formerParams, resolveLegacyHref } from "#app/_client/datacenter-url.ts";
import { readUrl, type Search } from "#app/_server/read-url.ts";

/** The history of a key is in the timeline of its datacenter. Tickets and chats still link to this address. */
export default async function KeysPage(props: Search) {
  redirect(resolveLegacyHref(await readUrl(formerParams, props)));
}
