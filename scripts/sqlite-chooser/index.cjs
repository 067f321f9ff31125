// What the name better-sqlite3 resolves to, in a checkout and in a package. Version 13 brings its binaries for the
// usual platforms. Version 12 is the fallback, which is compiled for each version of Node.
//
// Never import either version directly. File locks belong to the process, so two copies of SQLite in one process
// release each other's locks when they close a file.
const { getEnvironmentData, setEnvironmentData } = require("node:worker_threads");

const choiceKey = "snapkeep.sqlite-driver";

/** @returns {number[]} in the order of preference */
function listVersionsToTry() {
  // A thread gets the version of its parent. It must not fall back after a passing error, such as too many open files.
  const parentsVersion = getEnvironmentData(choiceKey);
  if (typeof parentsVersion === "number") return [parentsVersion];
  // Version 13 needs Node-API 10, which came with Node 22.14. Without it, the process crashes instead of throwing.
  return Number(process.versions.napi) >= 10 ? [13, 12] : [12];
}

/** @returns {unknown} the driver's class */
function chooseDriver() {
  const failures = [];
  for (const version of listVersionsToTry()) {
    try {
      const Driver = require(`better-sqlite3-${version}`);
      // The binary is only loaded with the first database.
      new Driver(":memory:").close();
      setEnvironmentData(choiceKey, version);
      return Object.assign(Driver, { isFallback: version === 12 });
    } catch (error) {
      // After "Tried:" come a dozen paths at which no binary is expected.
      const [reason] = error.message.split(/ Tried:|\nRequire stack:/);
      failures.push(`  better-sqlite3 ${version}: ${reason.replaceAll("\n", " ")}`);
    }
  }
  throw new Error(
    [
      `Could not load an SQLite driver with Node ${process.versions.node} on ${process.platform} ${process.arch}.`,
      ...failures,
      "The portable driver needs Node 22.14 or later on x64 or arm64, and macOS or Linux with glibc 2.34 or musl.",
      "If this host has that, the installation may be damaged. Install Snapkeep again, or run `npm ci` in a clone.",
      "On other hosts, `snapkeep doctor` downloads or compiles a driver. In a clone, run `npm run build`.",
    ].join("\n"),
  );
}

module.exports = chooseDriver();
