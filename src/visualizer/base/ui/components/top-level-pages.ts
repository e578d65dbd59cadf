/** A page of the site, as the search lists it and the build prerenders it. */
export interface SitePage {
  readonly kind:
    | 'section'
    | 'tool'
    | 'chapter'
    | 'essay'
    | 'notes'
    | 'algorithm'
    | 'scenario'
    | 'challenge'
    | 'question'
  readonly path: string
  readonly title: string
  readonly description: string
  /** The id of the scenario, or of the topic without one, whose thumbnail illustrates the page. */
  readonly picture?: string | undefined
}

const fixedPages = {
  course: [
    'section',
    'Course',
    'Sixteen chapters on distributed systems, with simulations in which you can inject faults.',
  ],
  outages: [
    'section',
    'Outages',
    'Re-enact the failure of a real system in a simplified model. Then try a remedy, and see what it costs.',
  ],
  algorithms: [
    'section',
    'Algorithms',
    'Choose an algorithm and watch it run. Then drop a message, crash a server or partition the network.',
  ],
  challenges: [
    'section',
    'Challenges',
    'Write distributed algorithms in JavaScript. The tests crash your servers and drop their messages.',
  ],
  practice: [
    'section',
    'Practice',
    'Answer exam questions on any topic, take a mock exam, or solve an exercise from your course.',
  ],
  'practice/worksheet': [
    'tool',
    'Worksheet',
    'Type or draw an exercise from your course, and get every answer with its reason.',
  ],
  'practice/exam': [
    'tool',
    'Mock exam',
    'Answer questions without feedback. Then get your marks, worked solutions and the notes to reread.',
  ],
  'practice/sheets': [
    'tool',
    'Assignments and exam sheets',
    'Give each student their own questions, online or on paper, or export a question bank to Moodle.',
  ],
  'practice/assignment': ['tool', 'Practice assignment', 'Answer your own questions and hand them in.'],
  teach: ['section', 'Teach', 'Use Faultline in your own course.'],
  'teach/present': [
    'tool',
    'Present',
    'Build a lecture from slides, scenarios and sandboxes, or use a ready-made one.',
  ],
  'teach/assign': ['tool', 'Assign', 'Set questions, exercises and programming challenges, online or on paper.'],
  'teach/grading': [
    'tool',
    'Grade submissions',
    'Grade a class’s files from Moodle or Canvas, and get a table to import.',
  ],
  search: ['section', 'Search', 'Find a topic’s notes, sandbox, scenarios, worksheet and questions.'],
  simulator: ['tool', 'Simulator', 'Inject faults into a simulated cluster and see which guarantees still hold.'],
  check: ['tool', 'Linearizability checker', 'Paste a history of operations and find out whether it is linearizable.'],
  recordings: [
    'tool',
    'Recordings of real programs',
    'Watch a real etcd cluster, or record your own Maelstrom program and inspect its run here.',
  ],
  validation: ['tool', 'Validation against papers', 'Compare the simulator’s results with published results.'],
  accessibility: [
    'tool',
    'Accessibility statement',
    'The standard that Faultline aims at, what was tested and what was not.',
  ],
  editor: [
    'tool',
    'Build your own cluster',
    'Choose a protocol, the servers, the network and the requests in a sandbox’s Setup tab.',
  ],
  write: ['tool', 'Write your own algorithm', 'Write a state machine, watch it run, inject faults and share it.'],
} as const

/** Returns the section or tool at `/<name>/`. */
export function getTopLevelPage(name: keyof typeof fixedPages): SitePage {
  const [kind, title, description] = fixedPages[name]
  return { kind, path: `/${name}/`, title, description }
}

export const getTopLevelPages = (): SitePage[] =>
  (Object.keys(fixedPages) as (keyof typeof fixedPages)[]).map(getTopLevelPage)
