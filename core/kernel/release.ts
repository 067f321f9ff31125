import manifest from "../../package.json" with { type: "json" };

/** The first line of each built program sets it (scripts/lib/build/commit.ts). Pages run in the same process. */
declare const snapkeepCommit: string | null | undefined;

export const version: string = manifest.version;

/** The commit of this build, with `.dirty` if files differed from it. null: the sources had none, or aren't built. */
export const commit: string | null = typeof snapkeepCommit === "string" ? snapkeepCommit : null;

/** Both as one semantic version, which programs can still compare: `1.0.0+48d57c8c1f2e`. */
export const fullVersion: string = commit === null ? version : `${version}+${commit}`;
