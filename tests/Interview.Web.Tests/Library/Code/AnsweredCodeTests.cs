using System.Text;
using Interview.Architecture.Tests;
using Interview.Judge;
using Interview.Web.Library.Answering.Exercises;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Library.Code;

[Collection(nameof(SharedApp))]
public sealed class AnsweredCodeTests(App app)
{
    [Theory]
    [InlineData("wait(59)", "The code polls on line")]
    [InlineData("missing()", "has changed since")]
    public async Task A_report_keeps_the_stored_verdict_and_says_what_it_covers(string wait, string remark)
    {
        var exercise = ShippedContent.Bank.FindExercise("blocking-queue")!;
        var code = exercise.Solutions[0].Code
            .Replace("wait()", wait, StringComparison.Ordinal)
            .Replace("notify_all()", "notify()", StringComparison.Ordinal)
            .Replace("notify()", "notify(0)", StringComparison.Ordinal);
        await using var scope = app.Services.CreateAsyncScope();
        using var body = new MemoryStream();
        var context = new DefaultHttpContext
        {
            RequestServices = scope.ServiceProvider,
            Request = { Scheme = "http", Host = new("localhost") },
            Response = { Body = body },
        };

        await new RazorComponentResult<AnsweredCode>(new { Exercise = exercise, Code = code, Verdict = Verdict.Holds })
            .ExecuteAsync(context);

        Assert.Matches(
            $"(?s)No bug found in these cases.*{remark}.*code-cases.*Other inputs and sequences of calls",
            Encoding.UTF8.GetString(body.ToArray()));
    }
}
