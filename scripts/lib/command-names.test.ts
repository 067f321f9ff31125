import { expect, it } from "vitest";
import { adminCommands } from "#core/cli/admin/commands.ts";
import { commandTable } from "#core/cli/commands/index.ts";
import { chooseProgram, fileProgram, recordsProgram } from "./command-names.mjs";

it("starts the program that has the command", () => {
  for (const command of Object.keys(commandTable))
    expect([command, chooseProgram(command)]).toEqual([
      command,
      Object.hasOwn(adminCommands, command) ? recordsProgram : fileProgram,
    ]);
});
