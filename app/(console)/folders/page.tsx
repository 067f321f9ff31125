import type { Metadata } from "next";
import { Prefetch } from "#app/_server/prefetch.tsx";
import { accountQuery } from "#app/(console)/account/index.ts";
import { FoldersView } from "./_components/folders-view.tsx";

export const metadata: Metadata = { title: "Your folders" };

/** The page of a team's members. Reading a folder's log asks Consul, so the browser requests it. */
export default function FoldersPage() {
  return (
    <Prefetch queries={[accountQuery]}>
      <FoldersView />
    </Prefetch>
  );
}
