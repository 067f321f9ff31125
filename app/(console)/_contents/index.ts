export { contentsParams, type SnapshotTab, toTabParams } from "./_components/contents-params.ts";
export { KeyBrowser } from "./_components/key-browser.tsx";
export { ContentsPanel, RecordTables, StoredValue } from "./_components/later.ts";
export { type ContentsUrl, useContentsUrl } from "./_components/use-contents-url.ts";
export { buildContentsQueries } from "./page-queries.ts";
export { keyValueQuery } from "./queries.ts";
