import { parseArguments, requirePositionals } from "./arguments.ts";
import type { CommandAction, CommandFlag } from "./commands/definition.ts";
import { allActions, commandTable } from "./commands/index.ts";
import { type ExitCode, exitCodes, UsageError } from "./exit.ts";
import type { CommandIo } from "./io.ts";

/** `snapkeep completion bash|zsh|fish` */
export async function run(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const [shell] = requirePositionals(parseArguments(args, {}).positionals, 1, 1, "bash, zsh or fish");
  const buildScript = Object.entries({
    bash: buildBashScript,
    zsh: buildZshScript,
    fish: buildFishScript,
  }).find(([name]) => name === shell)?.[1];
  if (buildScript === undefined) throw new UsageError("Use completion bash, zsh or fish.");
  await io.out.write(buildScript());
  return exitCodes.fine;
}

type Named = readonly [name: string, { readonly summary: string }];

const commands: Named[] = Object.entries(commandTable);
/** The commands that have actions, such as `token`, each with its list of actions. */
const parents = Object.entries(commandTable)
  .map(([name, command]): [string, Named[]] | null =>
    "actions" in command ? [name, Object.entries(command.actions)] : null,
  )
  .filter((entry) => entry !== null);
const help: CommandFlag = { type: "boolean", text: "flags and examples" };
const listFlagsWithHelp = (action: CommandAction): [string, CommandFlag][] =>
  Object.entries({ ...action.flags, help });
const isPath = (text = ""): boolean => /FILE|FOLDER/.test(text);
const canTakeFiles = ({ usage }: CommandAction): boolean => usage.some(isPath);
const joinNames = (entries: readonly Named[]): string => entries.map(([name]) => name).join(" ");
const quoteForShell = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

/** Also for bash 3.2 of macOS, and without the package bash-completion. Without a match, bash offers files. */
function buildBashScript(): string {
  const values = allActions.flatMap(([call, action]) =>
    listFlagsWithHelp(action)
      .filter(([, flag]) => flag.type === "string")
      .map(([name, { choices = [], value }]) => {
        const reply = isPath(value) ? "return" : `words='${choices.join(" ")}'`;
        return `    '${call} --${name}') ${reply} ;;`;
      }),
  );
  const flags = allActions.map(([call, action]) => {
    const words = listFlagsWithHelp(action).map(([name]) => `--${name}`);
    const orFile = canTakeFiles(action) ? "[[ $cur == -* ]] || return; " : "";
    return `        '${call}') ${orFile}words='${words.join(" ")}' ;;`;
  });
  return `_snapkeep() {
  local cur=\${COMP_WORDS[COMP_CWORD]} prev=\${COMP_WORDS[COMP_CWORD-1]} call=\${COMP_WORDS[1]} words=
  COMPREPLY=()
  # bash splits --flag=value into three words.
  if [[ $cur == = ]]; then cur=; elif [[ $prev == = ]]; then prev=\${COMP_WORDS[COMP_CWORD-2]}; fi
  case $call in ${parents.map(([name]) => name).join("|")}) ((COMP_CWORD > 2)) && call+=" \${COMP_WORDS[2]}" ;; esac
  ((COMP_CWORD == 1)) && call=
  case "$call $prev" in
${values.join("\n")}
    *)
      case $call in
        '') words='${joinNames(commands)} --help --version' ;;
${parents.map(([name, actions]) => `        ${name}) words='${joinNames(actions)}' ;;`).join("\n")}
${flags.join("\n")}
      esac ;;
  esac
  compopt +o default 2>/dev/null
  COMPREPLY=($(compgen -W "$words" -- "$cur"))
}
complete -o default -F _snapkeep snapkeep
`;
}

/** Works with `source`, and as the file `_snapkeep` in a folder of `fpath`. */
function buildZshScript(): string {
  const formatZshCommands = (entries: readonly Named[]) =>
    `all=(${entries.map(([name, { summary }]) => quoteForShell(`${name}:${summary}`)).join(" ")}); _describe command all`;
  const calls = allActions.map(([call, action]) => {
    const specs = [
      ...listFlagsWithHelp(action).map(formatZshFlag),
      canTakeFiles(action) ? "*:file:_files" : "*:name:()",
    ];
    return `    '${call}') _arguments ${specs.map(quoteForShell).join(" ")} ;;`;
  });
  return `#compdef snapkeep
_snapkeep() {
  local call=$words[2] all
  if ((CURRENT == 2)); then ${formatZshCommands(commands)}; return; fi
  shift words; ((CURRENT--))
  case $call in
    ${parents.map(([name]) => name).join("|")}) if ((CURRENT > 2)); then call+=" $words[2]"; shift words; ((CURRENT--)); fi ;;
  esac
  case $call in
${parents.map(([name, actions]) => `    ${name}) ${formatZshCommands(actions)} ;;`).join("\n")}
${calls.join("\n")}
  esac
}
if [[ $funcstack[1] == _snapkeep ]]; then _snapkeep "$@"; else compdef _snapkeep snapkeep; fi
`;
}

function formatZshFlag([name, { type, multiple, value, choices, text }]: [string, CommandFlag]): string {
  const about = `[${text.replaceAll(/[[\]:\\]/g, "\\$&")}]`;
  if (type === "boolean") return `--${name}${about}`;
  const offer = choices === undefined ? (isPath(value) ? "_files" : " ") : `(${choices.join(" ")})`;
  return `${multiple === true ? "*" : ""}--${name}=${about}:${name}:${offer}`;
}

function buildFishScript(): string {
  const formatFishLine = (condition: string, rest: string) =>
    `complete -c snapkeep -n '${condition}' ${rest}`;
  const formatFishCommands = (after: string, entries: readonly Named[]) =>
    entries.map(([name, { summary }]) =>
      formatFishLine(`__snapkeep_after ""${after}`, `-a ${name} -d ${quoteForShell(summary)}`),
    );
  const calls = allActions.flatMap(([call, action]) =>
    [...listFlagsWithHelp(action).map(formatFishFlag), ...(canTakeFiles(action) ? ["-F"] : [])].map((rest) =>
      formatFishLine(`__snapkeep_after "*" ${call}`, rest),
    ),
  );
  return `# Whether the command line has these words, and then what the pattern matches.
function __snapkeep_after --argument-names pattern
    set -l wanted (string join ' ' -- snapkeep $argv[2..])
    set -l typed (commandline -opc)
    string match -q -- "$wanted $pattern" (string join ' ' -- snapkeep $typed[2..] '')
end
complete -c snapkeep -f
${[...formatFishCommands("", commands), ...parents.flatMap(([name, actions]) => formatFishCommands(` ${name}`, actions)), ...calls].join("\n")}
`;
}

function formatFishFlag([name, { type, value, choices, text }]: [string, CommandFlag]): string {
  const offer = choices === undefined ? (isPath(value) ? " -r -F" : " -x") : ` -x -a '${choices.join(" ")}'`;
  return `-l ${name}${type === "boolean" ? "" : offer} -d ${quoteForShell(text)}`;
}
