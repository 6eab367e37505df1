-- Adds rooms that were used to data format 8's database, whose only room was never started.
-- The team's owner interviewed "Second Name" in each of them.
CREATE TEMP TABLE rooms (id, is_assessed, notes, opener_marks);
INSERT INTO rooms VALUES
    ('01A2E6BF-0000-7000-8000-000000000001', 1, 'Calm, and asked <b>good</b> questions.',
        '{"0":"NotExplained"}'),
    ('01A2E6BF-0000-7000-8000-000000000002', 0, 'We practiced before they applied.', NULL),
    ('01A2E6BF-0000-7000-8000-000000000003', 1, '', '{"0":"Partly"}');

INSERT INTO mock_sessions
    (id, mock, level, minutes, candidate_id, interviewer_id, invite_key, created_at, last_change, is_assessed,
        content_hash)
SELECT rooms.id, 'url-shortener', 'Senior', 45, candidates.browser_id, '01A2E6BE-8C2F-74A7-BA45-A71C24DABAEC',
    'room-' || substr(rooms.id, -1), 1799167590000, 40, rooms.is_assessed, (SELECT max(content_hash) FROM mock_sessions)
FROM rooms, candidates WHERE candidates.id = '01A2E6BE-9C0D-748C-BA11-E994951DB487';

INSERT INTO candidate_interviews (candidate_id, session_id, interviewer_id, notes, opener_marks)
SELECT '01A2E6BE-9C0D-748C-BA11-E994951DB487', id, '01A2E6BE-8C2F-74A7-BA45-A71C24DABAEC', notes, opener_marks
FROM rooms;

-- The first room has the rules of format 3, and the others those of format 4. The third was never ended.
WITH events (room, number, who, kind, text) AS (VALUES
    (1, 1, 'Interviewer', 'Started', ''),
    (1, 2, 'Candidate', 'Said', 'Do links <i>expire</i>?'),
    (1, 3, 'Interviewer', 'Answered', '0.0'),
    (1, 4, 'Interviewer', 'Marked', '0.0 met Do links expire'),
    (1, 5, 'Interviewer', 'Marked', '0.1 missed'),
    (1, 6, 'Interviewer', 'Marked', '0.1 met'),
    (1, 7, 'Interviewer', 'Marked', '0.2 met'),
    (1, 8, 'Interviewer', 'Stage', '1'),
    (1, 9, 'Interviewer', 'Paused', ''),
    (1, 10, 'Interviewer', 'Resumed', ''),
    (1, 11, 'Interviewer', 'Said', 'How many reads?' || char(10) || 'Take your time.'),
    (1, 12, 'Interviewer', 'Marked', '1.0 missed'),
    (1, 13, 'Interviewer', 'Marked', '1.1 met'),
    (1, 14, 'Interviewer', 'Stage', '3'),
    (1, 15, 'Interviewer', 'Asked', '3.0'),
    (1, 16, 'Candidate', 'Claimed', 'quorum?n=3&w=1&r=1 4 all quorum?n=3&w=1&r=1'),
    (1, 17, 'Interviewer', 'Marked', '3.0 met'),
    (1, 18, 'Interviewer', 'Marked', '3.0 open'),
    (1, 19, 'Interviewer', 'Stage', '4'),
    (1, 20, 'Interviewer', 'Asked', '4.0'),
    (1, 21, 'Candidate', 'Predicted', '4.0 The replica is behind.'),
    (1, 22, 'Interviewer', 'Answered', '4.0'),
    (1, 23, 'Candidate', 'Repaired', '4.0 read-your-writes?lag=2&strategy=position-token'),
    (1, 24, 'Interviewer', 'Asked', '4.1'),
    (1, 25, 'Interviewer', 'Answered', '4.1'),
    (1, 26, 'Interviewer', 'Ended', ''),
    (1, 27, 'Interviewer', 'Marked', '4.0 missed'),
    (2, 1, 'Interviewer', 'Started', '2'),
    (2, 2, 'Candidate', 'Marked', '0.0 missed'),
    (2, 3, 'Candidate', 'Marked', '0.1 met'),
    (2, 4, 'Interviewer', 'Marked', '0.0 met'),
    (2, 5, 'Interviewer', 'Stage', '2'),
    (2, 6, 'Interviewer', 'Remarked', 'DesignRun:ab Too slow.' || char(10, 10) || 'The CDN has no load.'),
    (2, 7, 'Interviewer', 'Remarked', 'Probe: Why that cache?'),
    (2, 8, 'Interviewer', 'Stage', '4'),
    (2, 9, 'Interviewer', 'Asked', '4.0'),
    (2, 10, 'Candidate', 'Said', 'It reads from a follower.'),
    (2, 11, 'Interviewer', 'Answered', '4.0'),
    (2, 12, 'Candidate', 'Repaired', '4.0 option 0'),
    (2, 13, 'Candidate', 'Ended', ''),
    (3, 1, 'Interviewer', 'Started', '2'),
    (3, 2, 'Candidate', 'Said', 'My connection is dropping.'))
INSERT INTO mock_events (session_id, number, at, "by", kind, text)
SELECT '01A2E6BF-0000-7000-8000-00000000000' || room, number, 1799167600000 + number * 65000, who, kind, text
FROM events;

WITH papers (paper, text, late_text) AS (VALUES
    ('Notes', 'Codes have seven characters.', 'I would add a cache.'),
    ('Sizing', 'reads = 4200 * 3', NULL),
    ('Private', 'Ask Sam for a second opinion.', NULL),
    ('Board',
        '{"boxes":[{"id":"a","x":0,"y":0,"w":220,"h":66,"text":"Link API"},'
            || '{"id":"b","x":420,"y":0,"w":220,"h":66,"text":"Link store"}],"texts":[],"arrows":[]}',
        '{"boxes":[{"id":"a","x":0,"y":0,"w":220,"h":66,"text":"Late cache"}],"texts":[],"arrows":[]}'))
INSERT INTO mock_papers (session_id, paper, text, late_text, number)
SELECT '01A2E6BF-0000-7000-8000-000000000001', paper, text, late_text, 30 FROM papers;

-- Both members can sign in with Ada's password.
UPDATE accounts SET password_hash = (SELECT password_hash FROM accounts WHERE email = 'ada@example.org')
WHERE id IN (SELECT user_id FROM members);
