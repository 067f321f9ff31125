import { expect, it } from "vitest";
import { createSameDiskOrHostDetector, findMountInTable } from "./shared-loss.ts";

const table = `22 1 8:1 / / rw,relatime shared:1 - ext4 /dev/sda1 rw
30 22 8:17 / /mnt/second\\040disk rw,relatime shared:5 - xfs /dev/sdb1 rw
31 22 0:52 / /mnt/nas rw,relatime shared:9 - nfs4 nas:/volume rw,vers=4.2
32 22 0:60 / /mnt/nas rw - cifs //nas/share rw
33 22 0:61 / /mnt/drive rw - fuse.rclone drive: rw
`;

it("finds the file system that a folder is on", () => {
  expect(findMountInTable("/var/lib/snapkeep", table)).toMatchObject({ device: "8:1", type: "ext4" });
  expect(findMountInTable("/mnt/second disk/copies", table)).toMatchObject({ device: "8:17", type: "xfs" });
  expect(findMountInTable("/mnt/nasty", table)).toMatchObject({ device: "8:1" });
});

it("uses the later of two mounts at the same path", () => {
  expect(findMountInTable("/mnt/nas", table)).toMatchObject({ device: "0:60", type: "cifs" });
});

it("finds no file system if the mount table is empty", () => {
  expect(findMountInTable("/var", "")).toBeNull();
});

it.each([
  ["/mnt/nas", null],
  ["/mnt/drive", "host"],
  ["/mnt/second disk", "host"],
  ["/srv/copies", "disk"],
])("copies in %s are lost with: %s", async (path, expected) => {
  const detect = createSameDiskOrHostDetector("/var/lib/snapkeep", async (folder) =>
    findMountInTable(folder, table),
  );
  expect(await detect("folder", { kind: "folder", path })).toBe(expected);
});
