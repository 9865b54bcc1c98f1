// The providers around the pages.
import { MantineProvider, mergeThemeOverrides } from '@mantine/core'
import { QueryClientProvider } from '@tanstack/react-query'
import { Component, useMemo, useState, type ReactNode } from 'react'
import { createApi } from '../base/api/client'
import { ApiProvider, createQueryClient } from '../base/api/queries'
import { currentLanguage, useWords } from '../base/i18n'
import { lazyComponent } from '../base/loading'
import { MissingPartNotice } from '../base/loading/MissingPart'
import { ListMemory } from '../feature/list/memory'
import { ReasonQuestion } from '../feature/record/ReasonQuestion'
import { SignAgainQuestion } from '../feature/record/SignAgain'
import { theme } from '../base/styles/theme'
import { Notices } from '../base/ui/notices'
import { PracticeMark } from '../base/ui/PracticeMark'
import { LiveUpdates } from './live'
import { SessionGate, type Phase } from './SessionGate'
import { Shell } from './Shell'
import { appTexts } from './texts'

const TourPage = lazyComponent(() => import('./tour/TourPage'), 'TourPage')

export function App({ first, code, tour = false }: { first: Phase; code: string | null; tour?: boolean }) {
  const [{ api, client, onSignedOut }] = useState(wire)
  const translated = useTranslatedTheme()
  return (
    <MantineProvider theme={translated} defaultColorScheme="auto">
      <Catch>
        <MissingPartNotice />
        <QueryClientProvider client={client}>
          <ApiProvider value={api}>
            <PracticeMark />
            <Notices>
              {tour ? (
                <TourPage />
              ) : (
                <SessionGate api={api} first={first} code={code} onSignedOut={onSignedOut}>
                  <ListMemory>
                    <SignAgainQuestion>
                      <ReasonQuestion>
                        <LiveUpdates>
                          <Shell />
                        </LiveUpdates>
                      </ReasonQuestion>
                    </SignAgainQuestion>
                  </ListMemory>
                </SessionGate>
              )}
            </Notices>
          </ApiProvider>
        </QueryClientProvider>
      </Catch>
    </MantineProvider>
  )
}

/** The theme, with the labels that Mantine would otherwise give in English. */
function useTranslatedTheme() {
  const toggle = useWords(appTexts).t('signIn.reveal')
  return useMemo(() => {
    const defaultProps = { visibilityToggleButtonProps: { 'aria-label': toggle } }
    return mergeThemeOverrides(theme, { components: { PasswordInput: { defaultProps } } })
  }, [toggle])
}

function wire() {
  let signedOut: (why?: string) => void = () => {}
  const api = createApi({ language: currentLanguage, onSignedOut: (why) => signedOut(why) })
  const onSignedOut = (listener: typeof signedOut) => {
    signedOut = listener
  }
  return { api, client: createQueryClient(), onSignedOut }
}

/** The last net: an error in the page's own code gets a sentence instead of a blank page. */
class Catch extends Component<{ children: ReactNode }, { error: Error | null }> {
  override state: { error: Error | null } = { error: null }

  static getDerivedStateFromError(error: Error) {
    return { error }
  }

  override render() {
    return this.state.error === null ? this.props.children : <Broken error={this.state.error} />
  }
}

function Broken({ error }: { error: Error }) {
  const { t } = useWords(appTexts)
  return (
    <main style={{ padding: 24, maxWidth: 640 }}>
      <h1>{t('app.broken')}</h1>
      <p>{t('app.brokenHint')}</p>
      <pre style={{ whiteSpace: 'pre-wrap' }}>{error.message}</pre>
      <button type="button" style={{ all: 'revert', font: 'inherit' }} onClick={() => location.reload()}>
        {t('app.reload')}
      </button>
    </main>
  )
}
