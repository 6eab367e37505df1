using System.Globalization;
using Interview.Data;
using Interview.Data.Crash;
using Interview.Data.Sessions;
using Interview.Data.Visitors;
using Interview.Questions;
using Microsoft.Extensions.DependencyInjection;

var database = new DatabaseOptions(Enum.Parse<DatabaseProvider>(args[0]), args[1]);
if (args is [_, _, "restore", var backup, var step])
{
    await KilledRestore.Run(database, backup, step);
    return;
}

if (args is [_, _, "upgrade", var content, var now, var writes])
{
    var culture = CultureInfo.InvariantCulture;
    await KilledUpgrade.Run(database, content, DateTimeOffset.Parse(now, culture), int.Parse(writes, culture));
    return;
}

// Answers as fast as it can and prints "session index try" of every answer that is acknowledged, until it is killed.
const int Learners = 32;

var services = new ServiceCollection();
services.AddLogging();
services.AddSingleton<IQuestionSource, SelfGradedBank>();
services.AddSingleton(TimeProvider.System);
services.AddInterviewData(database);
await using var app = services.BuildServiceProvider();
await app.PrepareInterviewDatabase();

var quiz = SelfGraded.Quiz("crash", SelfGraded.Ask("crash/one"), SelfGraded.Ask("crash/two"));
var sessions = app.GetRequiredService<QuizSessions>();
await Task.WhenAll(Enumerable.Range(0, Learners).Select(_ => AnswerForEver()));

async Task AnswerForEver()
{
    var user = await app.GetRequiredService<VisitorAccounts>().Create();
    var session = await sessions.Start(user, quiz, QuizMode.Exam, asksConfidence: false);
    for (var attempt = 1; ; attempt++)
    {
        await sessions.Answer(new Submission(user, session, 1, attempt, "0.5", Confidence: null));
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{session} 1 {attempt}"));
    }
}
