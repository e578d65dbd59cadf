import { chooseGroups, groupLoads, listRequests, type ListSource } from '../list.ts'
import { RowText } from './RowText.tsx'
import { toView } from './view.ts'

const ROW_COUNT = 6

/** The list at any moment of a run, without its controls. */
export function ExportedRequests({ source }: { source: ListSource }) {
  const requests = listRequests(source)
  const groups = chooseGroups(groupLoads(requests), ROW_COUNT, false)
  const { title, rows, hasSeveralClients } = toView(groups, { source, requests }, undefined)

  return (
    <div className="requests p-4 pe-2 text-20!">
      <h2 className="mb-2 font-bold">{title}</h2>
      <div className="request-rows">
        {rows.map((row) => (
          <div key={row.key} className="request-row" data-tone={row.tone} data-added={row.isAdded || undefined}>
            <RowText row={row} showsClient={hasSeveralClients} />
          </div>
        ))}
      </div>
    </div>
  )
}
