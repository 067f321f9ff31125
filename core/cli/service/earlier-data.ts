import path from "node:path";
import { quoteForShell } from "#core/kernel/text/format-text.ts";

/**
 * The shell commands for the data of a Snapkeep that ran without a service. Both folders can be mount points, so only the
 * contents move. A copy wouldn't do: commands prefer an installation in their default folder to that of the service.
 */
export function formatEarlierDataCommands(
  earlierFolder: string,
  target: string,
): { keep: string; setAside: string } {
  const moveInto = (folder: string): string =>
    `sudo install -d -m 700 ${folder} && sudo find -H ${quoteForShell(earlierFolder)} -mindepth 1 -maxdepth 1 ` +
    `! -name lost+found ! -samefile ${folder} -exec mv --backup=numbered -t ${folder} {} +`;
  const serviceFolder = quoteForShell(target);
  return {
    // systemd only corrects the owner of the files if that of the folder is wrong, too.
    keep: `${moveInto(serviceFolder)} && sudo chown -R --reference=${serviceFolder} ${serviceFolder}`,
    setAside: moveInto(quoteForShell(path.join(earlierFolder, "old"))),
  };
}
