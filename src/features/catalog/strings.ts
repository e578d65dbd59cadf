import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('library', {
  courseDescription: 'Sixteen chapters on distributed systems, with simulations in which you can inject faults.',
  algorithmsDescription:
    'Choose an algorithm and watch it run. Then drop a message, crash a server or partition the network.',
  challengesDescription:
    'Write distributed algorithms in JavaScript. The tests crash your servers and drop their messages.',
  practiceDescription:
    'Answer generated exam questions, or enter your own case and get the answers with their reasons.',
  worksheetDescription: 'Type or draw a case from your course, and get every answer with its reason.',
  sheets: 'Assignments and exam sheets',
  sheetsDescription: 'Give each student their own questions, online or on paper, or export a question bank to Moodle.',
  assignment: 'Practice assignment',
  assignmentDescription: 'Answer your own questions and hand them in.',
  grading: 'Grade submissions',
  accessibility: 'Accessibility statement',
  accessibilityDescription: 'The standard that Faultline aims at, what was tested and what was not.',
  gradingDescription: 'Grade a class’s files from Moodle or Canvas, and get a table to import.',
  teachDescription: 'Prepare a lecture from scenarios, present it, and share it as a link.',
  searchDescription: 'Find an algorithm, scenario, chapter, challenge or tool.',
  simulator: 'Simulator',
  simulatorDescription: 'Inject faults into a simulated cluster and see which guarantees still hold.',
  checker: 'Linearizability checker',
  checkerDescription: 'Paste a history of operations and find out whether it is linearizable.',
  recordings: 'Recordings of real programs',
  recordingsDescription: 'Watch a real etcd cluster, or record your own Maelstrom program and inspect its run here.',
  validation: 'Validation against papers',
  validationDescription: 'Compare the simulator’s results with published results.',
  editorDescription: 'Choose a protocol, the servers, the network and the requests in a sandbox’s Setup tab.',
  challengeTitle: 'Challenge {number}: {title}',

  bestFirst: 'Best matches',
  nearest: 'No exact match. Closest scenarios',

  basics: 'Basics',
  gossipAndQuorums: 'Gossip and quorums',
  buildRaft: 'Build Raft',
  startChallenge: 'Start challenge {number}',
  resumeChallenge: 'Continue challenge {number}',

  week: 'Week {number}: {subject}',
  lectureNumber: 'Lecture {number}: {subject}',
})
