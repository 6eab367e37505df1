using Markdig.Extensions.TaskLists;
using Markdig.Renderers;
using Markdig.Renderers.Html;

namespace Interview.Questions.Rendering;

/// <summary>Renders a task list checkbox as a character, since an unlabeled input isn't accessible.</summary>
internal sealed class TaskMark : HtmlObjectRenderer<TaskList>
{
    /// <inheritdoc/>
    protected override void Write(HtmlRenderer renderer, TaskList task) => renderer.Write(task.Checked ? '☑' : '☐');
}
