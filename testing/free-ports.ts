import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { isUdpFree } from "#core/restore/temp-consul/ports.ts";

/**
 * Ports below the range for outgoing connections in Linux (32768) and macOS (49152). The port of a killed server must
 * still be free when it starts again.
 */
const firstPort = 20_000;
const portsPerBlock = 8;
const blockCount = 1_500;
const reservationFolder = path.join(tmpdir(), "snapkeep-test-ports");
const held = new Set<string>();

export interface PortBlock {
  ports: number[];
  release(): void;
}

/**
 * Reserves up to eight loopback ports that are free for TCP and UDP. A file per block prevents conflicts between test
 * workers. It contains the owner's process ID, so that blocks of killed workers can be used again.
 */
export async function reservePorts(count: number): Promise<PortBlock> {
  if (count > portsPerBlock) throw new Error(`A block holds ${portsPerBlock} ports, not ${count}.`);
  mkdirSync(reservationFolder, { recursive: true });
  for (let attempt = 0; attempt < 200; attempt++) {
    const block = Math.floor(Math.random() * blockCount);
    const file = path.join(reservationFolder, String(block));
    if (!claim(file)) continue;
    const ports = Array.from({ length: count }, (_, offset) => firstPort + block * portsPerBlock + offset);
    const free = await Promise.all(ports.flatMap((port) => [isTcpFree(port), isUdpFree(port)]));
    if (free.every(Boolean)) return { ports, release: () => release(file) };
    release(file);
  }
  throw new Error("No free block of ports was found on loopback.");
}

function claim(file: string): boolean {
  try {
    writeFileSync(file, String(process.pid), { flag: "wx" });
    held.add(file);
    return true;
  } catch {
    // Only removes a dead owner's file. The next caller can then reserve the block.
    if (ownerIsGone(file)) rmSync(file, { force: true });
    return false;
  }
}

function release(file: string): void {
  rmSync(file, { force: true });
  held.delete(file);
}

function ownerIsGone(file: string): boolean {
  try {
    const owner = Number(readFileSync(file, "utf8"));
    if (!Number.isInteger(owner) || owner <= 0) return false;
    process.kill(owner, 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "ESRCH";
  }
}

/** Releases all blocks of this process at its exit. */
export function releaseOwnPorts(): void {
  for (const file of held) rmSync(file, { force: true });
}

function isTcpFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once("error", () => resolve(false));
    server.listen({ port, host: "127.0.0.1", exclusive: true }, () => server.close(() => resolve(true)));
  });
}
