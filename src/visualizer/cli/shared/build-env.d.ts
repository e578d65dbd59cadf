/** Constants that `scripts/build` puts into the command-line tool. */
interface ImportMetaEnv {
  readonly FAULTLINE_VERSION: string
  readonly FAULTLINE_SINGLE_FILE?: true
}
