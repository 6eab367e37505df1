using Bunit;
using Interview.Web.Shared.Errors;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Interview.Web.UnitTests.Shared;

public sealed class NothingHereTests : BunitContext
{
    private readonly Answer _answer = new();

    [Fact]
    public async Task What_is_not_there_is_answered_with_404()
    {
        Show();

        await _answer.Start();

        Assert.Equal(StatusCodes.Status404NotFound, _answer.StatusCode);
    }

    [Fact]
    public async Task What_the_database_finds_a_moment_later_is_answered_with_200()
    {
        Show();
        await DisposeComponentsAsync(); // as when the page has been drawn again with what was found

        await _answer.Start();

        Assert.Equal(StatusCodes.Status200OK, _answer.StatusCode);
    }

    [Fact]
    public async Task A_form_that_used_up_what_was_there_still_leads_on()
    {
        _answer.StatusCode = StatusCodes.Status302Found;
        Show();

        await _answer.Start();

        Assert.Equal(StatusCodes.Status302Found, _answer.StatusCode);
    }

    private void Show()
    {
        var context = new DefaultHttpContext();
        context.Features.Set<IHttpResponseFeature>(_answer);
        Render<NotFoundMessage>(
            page => page.Add(it => it.Title, "No such page").AddCascadingValue<HttpContext>(context));
    }

    /// <summary>A response that hasn't started.</summary>
    private sealed class Answer : HttpResponseFeature
    {
        private readonly List<(Func<object, Task> Do, object State)> _last = [];

        public override void OnStarting(Func<object, Task> callback, object state) => _last.Add((callback, state));

        public Task Start() => Task.WhenAll(_last.Select(step => step.Do(step.State)));
    }
}
