// The software bill of materials of a build, in CycloneDX 1.6. `npm sbom` can't write it: everything is bundled, so npm
// knows no dependency of the package. It has no time or serial number, so that the same sources give the same file.

import type { LockFile } from "../lib/install/lock-file.ts";
import { type Library, listLibrariesInside, readJson } from "./libraries.ts";

export const sbomName = "sbom.cdx.json";

function toComponent({ name, version, license, cpe }: Library) {
  const isOnNpm = version !== undefined && cpe === undefined;
  return {
    type: "library",
    name,
    version,
    purl: isOnNpm ? `pkg:npm/${name.replace("@", "%40")}@${version}` : undefined,
    cpe,
    ...(typeof license === "string" ? { licenses: [{ expression: license }] } : {}),
  };
}

/** @param integrity the checksum of a package's download, as in package-lock.json */
function toHashes(integrity: string | undefined): { hashes?: { alg: string; content: string }[] } {
  if (!integrity?.startsWith("sha512-")) return {};
  const content = Buffer.from(integrity.slice("sha512-".length), "base64").toString("hex");
  return { hashes: [{ alg: "SHA-512", content }] };
}

/**
 * @param folders of the bundled packages, in the checkout
 * @param files unchanged files of Next
 */
export function buildSbom(folders: string[], files: string[]): object {
  const locked = readJson<LockFile>("package-lock.json").packages;
  const components = new Map<string | undefined, object>();
  for (const folder of [...folders].sort()) {
    const { name, ...manifest } = readJson(folder, "package.json");
    if (name === undefined) continue;
    const component = { ...toComponent({ name, ...manifest }), ...toHashes(locked?.[folder]?.integrity) };
    if (components.has(component.purl)) continue;
    const contained = listLibrariesInside(folder, files).map(toComponent);
    components.set(component.purl, {
      "bom-ref": component.purl,
      ...component,
      ...(contained.length > 0 && { components: contained }),
    });
  }
  const ownComponent = {
    ...toComponent({ name: "snapkeep", ...readJson("package.json") }),
    type: "application",
    "bom-ref": "snapkeep",
  };
  return {
    bomFormat: "CycloneDX",
    specVersion: "1.6",
    version: 1,
    metadata: { component: ownComponent },
    components: [...components.values()],
    dependencies: [{ ref: "snapkeep", dependsOn: [...components.keys()] }],
  };
}
