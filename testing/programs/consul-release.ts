import { createHash } from "node:crypto";
import { readFile, rm, writeFile } from "node:fs/promises";
import path from "node:path";
import { inflateRawSync } from "node:zlib";
import { findOnPath, outputOf } from "./commands.ts";
import { fillFolder } from "./fill-folder.ts";

export type ConsulRelease = { origin: string; version: string; checksums: Record<string, string> };

/**
 * A version of docs/consul-versions.md. The checksums are those of HashiCorp's Homebrew formula (hashicorp/homebrew-tap,
 * commit 1713cbf). Compare new ones with a second source.
 */
export const consulRelease: ConsulRelease = {
  origin: "https://releases.hashicorp.com",
  version: "1.21.4",
  checksums: {
    darwin_amd64: "3156e821b9d707fcb9dc85a26693e9c17b98e19585a3b0ed4df4e926abdee2ef",
    darwin_arm64: "dae25622ac91a2643dfc57365951fb6ce88aab244998329316b2eb9b9c94bf30",
    linux_amd64: "a641502dc2bd28e1ed72d3d48a0e8b98c83104d827cf33bee2aed198c0b849df",
    linux_arm64: "50a1b6467a038166684fee25b70ebe9d710e154bd5a179f3e07c655c829646ea",
  },
};

/** @param folder gets the file `consul`, but only if the download has the right checksum */
export async function downloadConsul(
  folder: string,
  release = consulRelease,
  { platform, arch }: { platform: string; arch: string } = process,
): Promise<void> {
  const { origin, version, checksums } = release;
  const target = `${platform}_${arch === "x64" ? "amd64" : arch}`;
  const expected = checksums[target];
  if (expected === undefined) throw new Error(`Snapkeep knows no release for ${platform} on ${arch}.`);
  const url = `${origin}/consul/${version}/consul_${version}_${target}.zip`;
  await fillFolder(folder, async (partial) => {
    const zip = await download(url, partial).catch((error: Error) => {
      throw new Error(`Could not download ${url}: ${error.message}`, { cause: error });
    });
    const actual = createHash("sha256").update(zip).digest("hex");
    if (actual !== expected) throw new Error(`${url} has the SHA-256 ${actual} instead of ${expected}.`);
    await writeFile(path.join(partial, "consul"), unzip(zip, "consul"), { mode: 0o755 });
  });
}

/**
 * Prefers curl, which uses the system's proxy and CAs. Node uses neither by default, but Alpine has no curl.
 *
 * @param folder for a temporary file
 */
async function download(url: string, folder: string): Promise<Buffer> {
  if (findOnPath(["curl"]) === null) {
    const response = await fetch(url).catch((error: Error) => Promise.reject(error.cause ?? error));
    if (!response.ok) throw new Error(`The server responded with ${response.status}.`);
    return Buffer.from(await response.arrayBuffer());
  }
  const file = path.join(folder, "download");
  const limits = ["--connect-timeout", "20", "--speed-time", "60"];
  await outputOf("curl", [
    "--fail",
    "--silent",
    "--show-error",
    "--location",
    ...limits,
    "--output",
    file,
    url,
  ]);
  const bytes = await readFile(file);
  await rm(file);
  return bytes;
}

/**
 * Reads one member through the central directory, because many hosts have no `unzip`. The checksum has already proven
 * that the file is well-formed.
 */
function unzip(zip: Buffer, name: string): Buffer {
  const end = zip.lastIndexOf("PK\x05\x06");
  let entry = zip.readUInt32LE(end + 16);
  for (let left = zip.readUInt16LE(end + 10); left > 0; left--) {
    const nameEnd = entry + 46 + zip.readUInt16LE(entry + 28);
    if (zip.toString("utf8", entry + 46, nameEnd) === name) {
      const header = zip.readUInt32LE(entry + 42);
      const start = header + 30 + zip.readUInt16LE(header + 26) + zip.readUInt16LE(header + 28);
      const stored = zip.subarray(start, start + zip.readUInt32LE(entry + 20));
      const isCompressed = zip.readUInt16LE(entry + 10) !== 0;
      return isCompressed ? inflateRawSync(stored) : stored;
    }
    entry = nameEnd + zip.readUInt16LE(entry + 30) + zip.readUInt16LE(entry + 32);
  }
  throw new Error(`The download has no file named ${name}.`);
}
