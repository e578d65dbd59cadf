import { translate } from '../../lib/i18n.ts'
import { formatTime } from '../../view-model/scene/display-names.ts'
import { Button } from '../../ui/components/Button.tsx'
import { Section } from '../../ui/components/Section.tsx'
import { usePlayer, usePlayerState, usePlayerSelector, useWorkspace } from '../../ui/state/usePlayer.ts'
import { addStopHere, retellOrSay } from '../stop-editor/store.ts'
import { StopList } from '../stop-editor/StopList.tsx'
import { strings } from '../stop-editor/strings.ts'
import { useMemo } from 'react'
import { TextField } from '../../ui/components/form-fields.tsx'
import { addressBytesMax, bytesOf } from '../qr-code/code.ts'
import { LinkBox } from '../share/LinkBox.tsx'
import { saveScenario } from '../share/saveScenario.ts'
import { addressOf } from '../share/site.ts'
import { useLink } from '../share/useLink.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { createRewoundWorkspace } from '../../ui/state/workspace-helpers.ts'
import { openSpeaker } from './keys.ts'

/** For a lecturer: a title, where the run stops and what is said and asked there; then how it is given. */
export function DemoPanel() {
  const player = usePlayer()
  usePlayerState()
  const rename = (title: string) => title !== '' && retellOrSay(player, { title }, strings.renamed({ title }))
  return (
    <>
      <div className="mb-6">
        <TextField label={strings.title()} value={translate(player.run().plan.scenario.title)} onChange={rename} />
      </div>
      <Section title={strings.stops()}>
        <p className="mb-3 text-14">{strings.about()}</p>
        <div className="mb-3 flex flex-wrap items-center gap-x-3">
          <Button variant="filled" onClick={() => addStopHere(player)}>
            {strings.addHere()}
          </Button>
          <Here />
        </div>
        <StopList />
      </Section>
      <Give />
    </>
  )
}

function Here() {
  const time = usePlayerSelector((player) => formatTime(player.getState().at, player.run().plan))
  return <span className="text-14 text-muted tabular-nums">{strings.at({ time })}</span>
}

/** The ways in which a demo leaves this page. */
function Give() {
  const work = useWorkspace()
  const { player } = work
  const run = player.run()
  // oxlint-disable-next-line react-hooks/exhaustive-deps -- another run begins otherwise
  const beginning = useMemo(() => createRewoundWorkspace(work), [work, run])
  const made = useLink(beginning)
  const bytes = made && 'link' in made ? bytesOf(addressOf(made.link)) : 0
  const tooLong = run.plan.scenario.stops?.length ? strings.tooLongWithStops : strings.tooLongForCode
  return (
    <Section title={strings.give()}>
      <p className="mb-2 text-14 text-muted">{strings.opensAtBeginning()}</p>
      {made && 'link' in made && <LinkBox link={made.link} title={translate(run.plan.scenario.title)} />}
      {made && 'problem' in made && <p className="text-14">{made.problem}</p>}
      {bytes > addressBytesMax && <p className="mt-2 text-14">{tooLong({ bytes, most: addressBytesMax })}</p>}
      <div className="mt-3 flex flex-col items-start gap-2">
        <Button
          variant="outline"
          onClick={() => {
            player.seekToStart()
            useUi.getState().openDrawer('qr')
          }}
        >
          {strings.showCode()}
        </Button>
        <Button variant="outline" onClick={() => saveScenario(work)}>
          {strings.saveFile()}
        </Button>
        <Button variant="filled" className="mt-2" onClick={() => give(work)}>
          {strings.giveIt()}
        </Button>
        <p className="text-14 text-muted">{strings.aboutGiving()}</p>
      </div>
    </Section>
  )
}

/** What was answered while it was rehearsed is asked again. */
function give({ player }: Workspace): void {
  player.seekToStart()
  player.setSession({ ...player.session(), answers: new Map(), stop: null, isPreparedDemo: true }, false)
  useUi.setState({ theme: 'projector', isInspectorOpen: false, toast: null })
  openSpeaker()
}
