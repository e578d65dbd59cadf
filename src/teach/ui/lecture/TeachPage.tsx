import { Link } from 'wouter'
import { PageHeading } from '#visualizer/base/ui/components/PageHeading.tsx'
import { getTopLevelPage } from '#visualizer/base/ui/components/top-level-pages.ts'

/** Each picture is 200 × 110, and has an outline and an accent. */
const entries = [
  {
    title: 'Present',
    page: 'teach/present',
    outline:
      'M44 14h112v68H44zM100 82v14m-18 0h36M94 39 82 57m24-18 12 18m-31 7h26M84 64a7 7 0 1 0-14 0 7 7 0 0 0 14 0m46 0a7 7 0 1 0-14 0 7 7 0 0 0 14 0',
    accent: 'M107 31a7 7 0 1 0-14 0 7 7 0 0 0 14 0',
  },
  {
    title: 'Assign',
    page: 'teach/assign',
    outline: 'M64 22h62v76H64zM74 22V12h62v76h-10M75 36h40M75 84h8v-8h-8zm16-4h24',
    accent: 'M75 49h40M75 65h40M84 49l12 16m4 0 9-16',
  },
  {
    title: 'Grade',
    page: 'teach/grading',
    outline: 'M48 16h104v78H48zm0 26h104M48 68h104m-32-52v78M60 29h40M60 55h28M60 81h34',
    accent: 'm129 29 5 5 9-10m-14 31 5 5 9-10m-14 31 5 5 9-10',
  },
] as const

/** The entrance for lecturers. */
export const TeachPage = () => (
  <div className="site-content">
    <PageHeading {...getTopLevelPage('teach')} />
    <ul className="grid gap-4 pt-2 tablet:grid-cols-3 laptop:gap-6 laptop:pt-6">
      {entries.map(({ title, page, outline, accent }) => (
        <li key={page}>
          <Link
            href={getTopLevelPage(page).path}
            className="flex h-full items-center gap-4 rounded-card border border-line p-4 hover:border-ink tablet:flex-col tablet:items-stretch laptop:p-6"
          >
            <svg
              aria-hidden="true"
              viewBox="0 0 200 110"
              fill="none"
              strokeWidth={2}
              strokeLinecap="round"
              strokeLinejoin="round"
              className="w-24 shrink-0 tablet:w-full"
            >
              <path d={outline} className="stroke-border" />
              <path d={accent} className="stroke-accent" />
            </svg>
            <div>
              <h2 className="text-24 font-bold">{title}</h2>
              <p className="text-muted">{getTopLevelPage(page).description}</p>
            </div>
          </Link>
        </li>
      ))}
    </ul>
    <Link
      href="/accessibility/"
      className="mt-6 inline-flex min-h-11 items-center text-14 text-muted underline underline-offset-4"
    >
      Accessibility statement
    </Link>
  </div>
)
