// The way to protection: what a machine of an earlier release still lacks, each with its step, and then the button.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import type { Schemas } from '../../../base/api/calls'
import { useApi, useNode } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { Dialog } from '../../../base/ui/Dialog'
import { Note } from '../../../base/ui/Note'
import { Card, Loaded } from '../../../base/ui/Page'
import { useIsPractice } from '../../../base/ui/PracticeMark'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Link, paths } from '../../../base/ui/router'
import { useSession } from '../../../base/ui/session'
import { MadeSlips, useMakeSlips } from '../../accounts/passwords/Slips'
import { protectionCalls } from './calls'
import { protectionTexts } from './texts'

const lookMs = 10_000

const commands = {
  box: 'vungxa protect --shared --tpm --dir "$DIR"\nvungxa protect --shared --key-drive … --dir "$DIR"',
  server: 'vungxa protect --dir "$DIR"',
}

type Props = { status: Schemas['ProtectionStatus']; atMain: boolean; onProtect: () => void }

export function Unprotected({ status, atMain, onProtect }: Props) {
  const { t, label } = useWords(protectionTexts)
  const node = useNode().data
  const api = useApi(protectionCalls)
  // A colleague may set her password at any moment, and that changes no record.
  const conditions = useQuery({
    queryKey: ['office', 'protectionConditions', useSession().session.passwordSet],
    queryFn: api.protectionConditions,
    refetchInterval: lookMs,
  })
  const slips = useMakeSlips()
  const isPractice = useIsPractice()
  return (
    <Card title={t(isPractice ? 'protect.needless' : 'protect.unprotected')}>
      {node !== undefined && <p>{label(node.protection.says)}</p>}
      <p>{t(status.demo ? 'protect.demoHow' : 'protect.what')}</p>
      {!status.demo && (
        <Loaded query={conditions}>
          {({ officers, key_of }) => (
            <>
              <WithoutAccess officers={officers} slips={atMain ? slips : null} />
              {key_of === undefined ? (
                <div>
                  <Button disabled={officers.length > 0} onClick={onProtect}>
                    {t('protect.protect')}
                  </Button>
                </div>
              ) : (
                <Note tone="plain" title={t(`protect.key.${key_of}`)}>
                  <p>{t(`protect.key.${key_of}How`)}</p>
                  <pre>{commands[key_of]}</pre>
                </Note>
              )}
            </>
          )}
        </Loaded>
      )}
      {slips.data !== undefined && (
        <Dialog size="lg" title={t('protect.access.slips')} onClose={slips.reset} closeOnClickOutside={false}>
          <p>{t('protect.access.slipsLater')}</p>
          <MadeSlips slips={slips.data} onDone={slips.reset} />
        </Dialog>
      )}
    </Card>
  )
}

type AccessProps = {
  officers: Schemas['OfficerWithoutAccess'][]
  /** Null except on the main machine, which alone prints slips. */
  slips: ReturnType<typeof useMakeSlips> | null
}

/** Names those who couldn't sign in afterwards, grouped by what they need. */
function WithoutAccess({ officers, slips }: AccessProps) {
  const { t } = useWords(protectionTexts)
  const { session, askPassword } = useSession()
  const others = officers.filter(({ id }) => id !== session.officer.id)
  const bySlip = others.filter(({ by_slip }) => by_slip)
  const byCode = others.filter(({ by_slip }) => !by_slip)
  const names = (some: typeof officers) => some.map(({ name }) => name).join(', ')
  return (
    <>
      {others.length < officers.length && (
        <Note tone="wait" title={t('protect.access.own')}>
          <div>
            <Button variant="default" onClick={askPassword}>
              {t('protect.access.setOwn')}
            </Button>
          </div>
        </Note>
      )}
      {bySlip.length > 0 && (
        <Note tone="wait" title={t('protect.access.bySlip')}>
          <p>{names(bySlip)}</p>
          {slips === null ? (
            <p>{t('protect.access.atMain')}</p>
          ) : (
            <div>
              <Button
                variant="default"
                disabled={slips.isPending}
                onClick={() => slips.mutate(bySlip.map(({ id }) => id))}
              >
                {t('protect.access.print')}
              </Button>
            </div>
          )}
          {slips?.isError === true && <ProblemNote error={slips.error} />}
        </Note>
      )}
      {byCode.length > 0 && (
        <Note tone="wait" title={t('protect.access.byCode')}>
          <p>{names(byCode)}</p>
          <p>
            <Link to={paths.setting('officers')}>{t('protect.access.giveCodes')}</Link>
          </p>
        </Note>
      )}
    </>
  )
}
