export const createQueryParamAccessor = (name: string) => ({
  read: (): string | null => new URLSearchParams(location.search).get(name),
  /** Sets the parameter, or removes it if `value` is `null`, without adding a history entry. */
  write: (value: string | null): void => {
    const url = new URL(location.href)
    if (value === null) url.searchParams.delete(name)
    else url.searchParams.set(name, value)
    history.replaceState(history.state, '', url)
  },
})
