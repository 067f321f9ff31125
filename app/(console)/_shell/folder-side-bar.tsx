"use client";
import { useQuery } from "@tanstack/react-query";
import { usePathname } from "next/navigation";
import { useViewer } from "#app/_client/session/use-viewer.ts";
import { folderParams } from "#app/_client/url/folder-url.ts";
import { useUrlState } from "#app/_client/url/use-url-state.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { BrandMark } from "#app/_ui/layout/brand.tsx";
import { accountQuery } from "#app/(console)/account/index.ts";
import { hasOnlyFolders } from "#core/kernel/operations/permission.ts";
import { foldersPath } from "#core/platform/access/names.ts";
import { buildFolderHref } from "#core/restore/folders/names.ts";
import css from "./folder-side-bar.module.css";
import shell from "./shell.module.css";
import { UserMenu } from "./user-menu.tsx";

const scrollIntoView = (link: HTMLElement | null): void =>
  link?.scrollIntoView({ block: "nearest", inline: "nearest" });

/** The user's folders, by datacenter. On a narrow screen, they are a row above the page. */
export function FolderSideBar() {
  const folders = useQuery(accountQuery).data?.folders ?? [];
  const hasConsole = !hasOnlyFolders(useViewer());
  const [url] = useUrlState(folderParams);
  const isOnPage = usePathname() === foldersPath;
  const openFolder = folders.find(
    ({ clusterId, datacenter, folder }) =>
      url.folder === null ||
      (clusterId === url.cluster && datacenter === url.datacenter && folder === url.folder),
  );
  const foldersByLabel = Map.groupBy(
    folders,
    ({ clusterName, datacenter }) => `${clusterName}/${datacenter}`,
  );
  return (
    <aside className={css.side}>
      <Link href={hasConsole ? "/" : foldersPath} className={css.brand}>
        <BrandMark />
        Snapkeep
      </Link>
      <nav className={css.folders} aria-label="Your folders">
        {hasConsole && (
          <Link href="/" className={`${shell.item} ${css.item}`}>
            Back to the overview
          </Link>
        )}
        {[...foldersByLabel].map(([label, ownFolders]) => (
          <section key={label} aria-label={label}>
            <h2>{label}</h2>
            {ownFolders.map((ownFolder) => (
              <Link
                key={ownFolder.folder}
                href={buildFolderHref(ownFolder)}
                prefetch={false}
                ref={ownFolder === openFolder ? scrollIntoView : undefined}
                className={`${shell.item} ${css.item} mono`}
                aria-current={isOnPage && ownFolder === openFolder ? "page" : undefined}
              >
                {ownFolder.folder}
              </Link>
            ))}
          </section>
        ))}
      </nav>
      <UserMenu />
    </aside>
  );
}
