"use client";

import { IconSearch } from "@tabler/icons-react";
import { useInfiniteQuery } from "@tanstack/react-query";
import { lazy, useRef, useState } from "react";
import { buildTimelineHref, datacenterParams } from "#app/_client/url/datacenter-url.ts";
import { useUrlState } from "#app/_client/url/use-url-state.ts";
import { LazyContent } from "#app/_ui/layout/lazy.tsx";
import { WrittenAtContext } from "#app/_ui/text/local-times.tsx";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import input from "#app/_ui/theme/input.module.css";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { DatacenterPage } from "#core/monitoring/datacenters/contract.ts";
import { chooseDifferenceFocus } from "../_lib/difference-focus.ts";
import { isIncident } from "../_lib/incident.ts";
import { chooseShownSnapshotId } from "../_lib/shown-snapshot.ts";
import { timelineQuery } from "../queries.ts";
import { PickedSnapshotPanel } from "./picked-snapshot-panel.tsx";
import css from "./split.module.css";
import { TimelinePanel } from "./timeline.tsx";

const KeyVersionsPanel = lazy(() =>
  import("./versions/key-versions.tsx").then((module) => ({ default: module.KeyVersionsPanel })),
);
const NoLeaderSteps = lazy(() =>
  import("./no-leader-steps.tsx").then((module) => ({ default: module.NoLeaderSteps })),
);
const BothSnapshots = lazy(() =>
  import("#app/_ui/restores/both-snapshots.tsx").then((module) => ({ default: module.BothSnapshots })),
);

/**
 * The timeline, and beside it the picked snapshot or the steps for a lost leader. The versions of a single key replace
 * both. The address has their state.
 */
export function TimelineAndPick({ page, dc }: { page: DatacenterPage; dc: Datacenter }) {
  const [url, setUrl] = useUrlState(datacenterParams);
  const list = useInfiniteQuery(timelineQuery(dc, url, useTimeFormatters().timeZone));
  const side = useRef<HTMLDivElement>(null);
  const [hasSearched, setSearched] = useState(false);
  const keyMatch = url.key === "" ? null : list.data?.pages[0]?.key;
  const searchKey = (key: string) => {
    setSearched(true);
    setUrl({ key, only: null, snapshot: null, row: null }, "push");
  };
  const search = (
    <FindKey
      name={url.key}
      size={keyMatch?.versions ? "sm" : "xs"}
      takesFocus={hasSearched}
      onFind={searchKey}
    />
  );
  if (keyMatch?.versions !== undefined) {
    return (
      <LazyContent>
        <WrittenAtContext value={list.dataUpdatedAt}>
          <KeyVersionsPanel
            dc={dc}
            name={url.key}
            versions={keyMatch.versions}
            existsNow={keyMatch.existsNow}
            isOutdated={list.isPlaceholderData}
            search={search}
            onClear={() => searchKey("")}
            selectedId={url.row}
            onSelect={(row) => setUrl({ row, snapshot: null })}
          />
        </WrittenAtContext>
      </LazyContent>
    );
  }
  const pages = list.isPlaceholderData ? [] : (list.data?.pages ?? []);
  const pickedId = chooseShownSnapshotId(url, page, pages[0]);
  const hasSteps = page.steps.length > 0;
  const { toRestore } = page;
  const mustChoose = toRestore?.pick === "none" && url.key === "";
  const selectSnapshotAndScroll = (snapshot: string, isPointer: boolean, row: string | null = null) => {
    setUrl({ snapshot, row });
    // On a phone, the picked snapshot isn't beside the timeline. With the keyboard, the focus has to stay visible.
    if (isPointer) side.current?.scrollIntoView({ block: "nearest" });
  };
  return (
    <div className={css.split}>
      <TimelinePanel
        page={page}
        list={list}
        view={{ dc, url, pickedId, offeredId: page.offer?.snapshotId, onPick: selectSnapshotAndScroll }}
        search={search}
        onFind={searchKey}
        onUrl={setUrl}
      />
      <div className={css.side} data-first={(isIncident(page) && url.key === "") || undefined}>
        <div ref={side} className={css.sticky}>
          {pickedId !== null && (
            <PickedSnapshotPanel
              dc={dc}
              id={pickedId}
              url={url}
              focus={chooseDifferenceFocus(url, pages, pickedId === page.offer?.snapshotId)}
              onKeep={() => setUrl({ snapshot: pickedId })}
              onSteps={hasSteps ? () => setUrl({ snapshot: null, row: null, key: null }) : null}
            />
          )}
          {pickedId === toRestore?.complete?.id && (
            <p className={css.note}>This is the last complete snapshot. {toRestore.reason}</p>
          )}
          {pickedId === null && hasSteps && (
            <LazyContent>
              <NoLeaderSteps steps={page.steps} dc={dc} />
            </LazyContent>
          )}
          {pickedId === null && !hasSteps && mustChoose && (
            <section aria-label="Choose a snapshot">
              <header className={css.tools}>
                <h2>Choose a snapshot</h2>
              </header>
              <LazyContent>
                <BothSnapshots
                  choice={toRestore}
                  buildSnapshotHref={(snapshot) => buildTimelineHref(dc, { ...url, snapshot })}
                />
              </LazyContent>
            </section>
          )}
          {pickedId === null && !hasSteps && !mustChoose && (
            <p className={css.note}>Select a snapshot to see what you can restore from it.</p>
          )}
        </div>
      </div>
    </div>
  );
}

type Props = { name: string; size: "xs" | "sm"; takesFocus: boolean; onFind: (name: string) => void };

/** Narrows the timeline to the history of a key. As a plain form, it works before the page's scripts have loaded. */
function FindKey({ name, size, takesFocus, onFind }: Props) {
  const [draft, setDraft] = useState({ of: name, text: name });
  const text = draft.of === name ? draft.text : name;
  return (
    <form
      className={`${input.wrapper} ${css.find}`}
      data-size={size}
      data-with-left-section
      onSubmit={(event) => {
        event.preventDefault();
        setDraft({ of: text.trim(), text: text.trim() });
        onFind(text.trim());
      }}
    >
      <IconSearch size={14} aria-hidden />
      <input
        type="search"
        name="key"
        className={input.input}
        aria-label="Find a key or folder"
        placeholder="Find a key or folder"
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        // biome-ignore lint/a11y/noAutofocus: it replaces the field in which the user was typing
        autoFocus={takesFocus}
        data-filter-input
        value={text}
        onChange={({ currentTarget: { value } }) => {
          setDraft({ of: name, text: value });
          if (value === "" && name !== "") onFind("");
        }}
      />
    </form>
  );
}
